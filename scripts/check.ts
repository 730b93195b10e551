import { command } from "@receipts/command-line/command-table.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { runChecks } from "./checks/run-checks.ts";
import { checks } from "./checks/static-checks.ts";
import { runAsScript } from "./common/run-command.ts";

await runAsScript(
  command({
    name: "check",
    description: "Lints and type-checks the whole repository, and looks for dead code.",
    notes: "Exit codes: 0 every check passes; 1 a check fails.",
    run: async () => ((await runChecks(checks, printLine)) ? 0 : 1),
  }),
);
