#!/usr/bin/env node
import { startProgram } from "../lib/command-line/start-program.mjs";

startProgram("evenly", () => import("./main.ts"));
