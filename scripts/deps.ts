import { spawnSync } from "node:child_process";
import { complain, say } from "@receipts/command-line/terminal.ts";
import { parsedJson } from "receipts/runs/differences.ts";
import * as z from "zod";
import { readArguments } from "./arguments.ts";
import { bytesIn, checkedIn, type Dependencies, dependencies } from "./dependencies/direct.ts";
import { movingRequestsHere } from "./dependencies/moving-requests.ts";
import { inRoot } from "./paths.ts";

const usage = `npm run deps [-- --check]

Every package that we ask for, with its licence, its size and why it is here (dependencies/reasons.json),
what came with them, what runs when they are installed, and the advisories that the registry knows of.

  --check   only tell what lacks a reason, or has one and is gone, and what a lock file asks for by a
            tag, which may mean another version tomorrow

Exit status: 0 none of these; 1 one of them, or there are advisories.`;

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
    ...unexplained.map(({ name }) => `${name} has no reason: say in ${file} what it is for`),
    ...unneeded.map((name) => `nothing asks for ${name}: take it out of ${file}`),
    ...movingRequestsHere().map((sentence) => `${sentence}: name a version`),
  ];
  for (const sentence of found) complain(`deps: ${sentence}.`);
  return found.length > 0 ? 1 : 0;
}

function printAll(all: Dependencies): number {
  for (const { name, version, licence, folder, reason } of all.direct) {
    const bytes = bytesIn(inRoot(folder));
    const size = bytes === undefined ? "not here" : `${Math.ceil(bytes / 1024)} kB`;
    const cells = [`${name} ${version}`.padEnd(46), licence.padEnd(14), size.padStart(11)];
    say(`${cells.join(" ")}  ${reason ?? "NO REASON"}`);
  }
  say(
    `\n${all.direct.length} packages that we ask for, and ${all.transitive} that came with them.`,
  );
  say(`These run something when they are installed: ${all.installing.join(", ")}.`);
  const advisories = knownAdvisories();
  say(advisories.text);
  return Math.max(faults(all), advisories.count > 0 ? 1 : 0);
}

function knownAdvisories(): { readonly count: number; readonly text: string } {
  const { stdout } = spawnSync("npm", ["audit", "--json"], { cwd: inRoot(), encoding: "utf8" });
  const answer = auditSchema.safeParse(parsedJson(stdout));
  if (!answer.success) return { count: 0, text: "Advisories: the registry does not answer." };
  const found = Object.entries(answer.data.vulnerabilities);
  const named = found.map(([name, { severity }]) => `${name} (${severity})`).join(", ");
  return { count: found.length, text: `Advisories: ${found.length === 0 ? "none" : named}.` };
}
