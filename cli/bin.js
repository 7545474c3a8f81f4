#!/usr/bin/env node
"use strict";
/* The entry point of the `pulumi-kubeadm` CLI. */
require("../scripts/bootstrap");
require("../scripts/runInOnePiece")(module, "main.ts");
