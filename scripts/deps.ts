import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import * as z from "zod";
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import { findReasonProblems, reasonsFile } from "./dependencies/direct.ts";
import { findFloatingVersionsInRepository } from "./dependencies/floating-versions.ts";

const auditSchema = z.object({
  vulnerabilities: z.record(z.string(), z.object({ severity: z.string() })),
});

await runAsScript(
  command({
    name: "deps",
    description: `Lists the direct dependencies with npm ls and their security advisories with npm audit. Also runs the checks of --check. ${reasonsFile} gives the reason for each dependency.`,
    notes: "Exit codes: 0 no problems; 1 one of these problems, or an advisory, was found.",
    flags: {
      check: {
        description:
          "report only dependencies without a reason, reasons without a dependency, and lock file entries that request a tag, which can resolve to a different version later",
      },
    },
    run: ({ check }) => {
      if (check) return reportProblems();
      spawnSync("npm", ["ls"], { cwd: inRoot(), stdio: "inherit" });
      return Math.max(reportAdvisories(), reportProblems());
    },
  }),
);

function reportProblems(): number {
  const readJson = (file: string): unknown => JSON.parse(readFileSync(inRoot(file), "utf8"));
  const problems = [
    ...findReasonProblems(readJson("package-lock.json"), readJson(reasonsFile)),
    ...findFloatingVersionsInRepository().map((message) => `${message}: name a version`),
  ];
  for (const message of problems) printError(`deps: ${message}.`);
  return problems.length > 0 ? 1 : 0;
}

/** Reads the JSON report, because `npm audit` exits with code 1 both for an advisory and for an unreachable registry. */
function reportAdvisories(): number {
  const { stdout } = spawnSync("npm", ["audit", "--json"], { cwd: inRoot(), encoding: "utf8" });
  const parsed = auditSchema.safeParse(tryParseJson(stdout));
  if (!parsed.success) {
    printLine("Advisories: the registry did not respond.");
    return 0;
  }
  const advisories = Object.entries(parsed.data.vulnerabilities);
  const summary = advisories.map(([name, { severity }]) => `${name} (${severity})`).join(", ");
  printLine(`Advisories: ${summary || "none"}.`);
  return advisories.length > 0 ? 1 : 0;
}
