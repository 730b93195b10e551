#!/usr/bin/env node
import { startProgram } from "../../lib/command-line/start-program.mjs";

startProgram("site-audit", () => import("./site-audit.ts"));
