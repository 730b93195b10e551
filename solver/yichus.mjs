#!/usr/bin/env node
import { startProgram } from "../lib/command-line/start-program.mjs";

startProgram("yichus", () => import("./main.ts"));
