import { spawnSync } from "node:child_process";
import { complain, say } from "@receipts/command-line/terminal.ts";
import { parsedJson } from "receipts/runs/index.ts";
import * as z from "zod";
import { readArguments } from "./arguments.ts";
import { bytesIn, checkedIn, type Dependencies, dependencies } from "./dependencies/direct.ts";
import { movingRequestsHere } from "./dependencies/moving-requests.ts";
import { inRoot } from "./paths.ts";

const usage = `npm run deps [-- --check]

Lists each direct dependency with its licence, size and reason (scripts/dependencies/reasons.json). Also
reports transitive dependencies, install scripts and the registry's security advisories.

  --check   report only dependencies without a reason, reasons without a dependency, and lock file
            entries that request a tag, which can resolve to a different version later

Exit codes: 0 no problems; 1 one of these problems, or an advisory, was found.`;

const { values } = readArguments("deps", {
  options: {
    check: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});

const auditSchema = z.object({
  vulnerabilities: z.record(z.string(), z.object({ severity: z.string() })),
});

if (values.help) {
  say(usage);
} else {
  const all = dependencies(checkedIn());
  process.exitCode = values.check ? faults(all) : printAll(all);
}

function faults({ direct, unneeded }: Dependencies): number {
  const file = "scripts/dependencies/reasons.json";
  const unexplained = direct.filter(({ reason }) => reason === undefined);
  const found = [
    ...unexplained.map(({ name }) => `${name} has no reason. Add one to ${file}.`),
    ...unneeded.map((name) => `${name} is no longer a dependency. Remove it from ${file}.`),
    ...movingRequestsHere().map((sentence) => `${sentence}: name a version`),
  ];
  for (const sentence of found) complain(`deps: ${sentence}.`);
  return found.length > 0 ? 1 : 0;
}

function printAll(all: Dependencies): number {
  for (const { name, version, licence, folder, reason } of all.direct) {
    const bytes = bytesIn(inRoot(folder));
    const size = bytes === undefined ? "not installed" : `${Math.ceil(bytes / 1024)} kB`;
    const cells = [`${name} ${version}`.padEnd(46), licence.padEnd(14), size.padStart(11)];
    say(`${cells.join(" ")}  ${reason ?? "NO REASON"}`);
  }
  say(`\n${all.direct.length} direct and ${all.transitive} transitive dependencies.`);
  say(`Packages with install scripts: ${all.installing.join(", ")}.`);
  const advisories = knownAdvisories();
  say(advisories.text);
  return Math.max(faults(all), advisories.count > 0 ? 1 : 0);
}

function knownAdvisories(): { readonly count: number; readonly text: string } {
  const { stdout } = spawnSync("npm", ["audit", "--json"], { cwd: inRoot(), encoding: "utf8" });
  const answer = auditSchema.safeParse(parsedJson(stdout));
  if (!answer.success) return { count: 0, text: "Advisories: the registry did not respond." };
  const found = Object.entries(answer.data.vulnerabilities);
  const named = found.map(([name, { severity }]) => `${name} (${severity})`).join(", ");
  return { count: found.length, text: `Advisories: ${found.length === 0 ? "none" : named}.` };
}
