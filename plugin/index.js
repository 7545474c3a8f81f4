"use strict";
require("./provider")({});
