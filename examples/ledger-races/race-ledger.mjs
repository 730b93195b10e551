#!/usr/bin/env node
import { startProgram } from "../../lib/command-line/start-program.mjs";

startProgram("race-ledger", () => import("./main.ts"));
