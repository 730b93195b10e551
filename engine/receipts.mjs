#!/usr/bin/env node
import { startProgram } from "../lib/command-line/start-program.mjs";

startProgram("receipts", () => import("./main.ts"));
