import { spawnSync } from "node:child_process";
import { printLine } from "@receipts/command-line/terminal.ts";
import { checks, resolveTool } from "./checks/static-checks.ts";
import { inRoot } from "./common/paths.ts";

// Runs the checks in order, and stops at the first failure.
const failed = checks.find(([tool, ...args]) => {
  printLine(`> ${[tool, ...args].join(" ")}`);
  const { status } = spawnSync(resolveTool(tool), args, {
    cwd: inRoot(),
    stdio: "inherit",
    env: { ...process.env, ASTRO_TELEMETRY_DISABLED: "1" },
  });
  return status !== 0;
});
process.exitCode = failed === undefined ? 0 : 1;
