import { spawnSync } from "node:child_process";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { tryParseJson } from "receipts/runs/index.ts";
import * as z from "zod";
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import {
  type Dependencies,
  listDependencies,
  measurePackageSize,
  readDependencyFiles,
} from "./dependencies/direct.ts";
import { findFloatingVersionsInRepository } from "./dependencies/floating-versions.ts";

const auditSchema = z.object({
  vulnerabilities: z.record(z.string(), z.object({ severity: z.string() })),
});

await runAsScript(
  command({
    name: "deps",
    description:
      "Lists each direct dependency with its licence, size and reason (scripts/dependencies/reasons.json). Also reports transitive dependencies, install scripts and the registry's security advisories.",
    notes: "Exit codes: 0 no problems; 1 one of these problems, or an advisory, was found.",
    flags: {
      check: {
        description:
          "report only dependencies without a reason, reasons without a dependency, and lock file entries that request a tag, which can resolve to a different version later",
      },
    },
    run: ({ check }) => {
      const dependencies = listDependencies(readDependencyFiles());
      return check ? reportProblems(dependencies) : printAll(dependencies);
    },
  }),
);

function reportProblems({ direct, staleReasons }: Dependencies): number {
  const file = "scripts/dependencies/reasons.json";
  const unexplained = direct.filter(({ reason }) => reason === undefined);
  const problems = [
    ...unexplained.map(({ name }) => `${name} has no reason. Add one to ${file}`),
    ...staleReasons.map((name) => `${name} is no longer a dependency. Remove it from ${file}`),
    ...findFloatingVersionsInRepository().map((message) => `${message}: name a version`),
  ];
  for (const message of problems) printError(`deps: ${message}.`);
  return problems.length > 0 ? 1 : 0;
}

function printAll(dependencies: Dependencies): number {
  for (const { name, version, licence, directory, reason } of dependencies.direct) {
    const bytes = measurePackageSize(inRoot(directory));
    const size = bytes === undefined ? "not installed" : `${Math.ceil(bytes / 1024)} kB`;
    const cells = [`${name} ${version}`.padEnd(46), licence.padEnd(14), size.padStart(11)];
    printLine(`${cells.join(" ")}  ${reason ?? "NO REASON"}`);
  }
  printLine(
    `\n${dependencies.direct.length} direct and ${dependencies.transitive} transitive dependencies.`,
  );
  printLine(`Packages with install scripts: ${dependencies.withInstallScripts.join(", ")}.`);
  const advisories = fetchAdvisories();
  printLine(advisories.text);
  return Math.max(reportProblems(dependencies), advisories.count > 0 ? 1 : 0);
}

function fetchAdvisories(): { readonly count: number; readonly text: string } {
  const { stdout } = spawnSync("npm", ["audit", "--json"], { cwd: inRoot(), encoding: "utf8" });
  const parsed = auditSchema.safeParse(tryParseJson(stdout));
  if (!parsed.success) return { count: 0, text: "Advisories: the registry did not respond." };
  const advisories = Object.entries(parsed.data.vulnerabilities);
  const summary = advisories.map(([name, { severity }]) => `${name} (${severity})`).join(", ");
  return {
    count: advisories.length,
    text: `Advisories: ${advisories.length === 0 ? "none" : summary}.`,
  };
}
