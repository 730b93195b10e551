import { printLine } from "@receipts/command-line/terminal.ts";
import { runChecks } from "./checks/run-checks.ts";
import { checks } from "./checks/static-checks.ts";

process.exitCode = (await runChecks(checks, printLine)) ? 0 : 1;
