"use strict";
/* The provider of the parent folder, with a better name for its Python module. That folder keeps the old name. */
require("../provider")({ packageName: "pulumi_kubeadm" });
