import path from "node:path";
import type { RerunFinding } from "@receipts/formats/engine/rerun-report.ts";
import { projectInRepository } from "../workflow/git.ts";
import { isAboutLineEndings, type Judged } from "./compare.ts";
import { htmlText } from "./html-text.ts";
import { toolChanges } from "./tools.ts";
import { typedCommand } from "./typed-command.ts";

const digestShown = 12;
/** A workflow shows ten annotations a step; the last one says how many more there are. */
const annotationsMax = 9;

/** The terms that messages use for the JSON values of `part`. */
const partNames: Readonly<Record<RerunFinding["part"], string>> = {
  material: "input",
  product: "output",
  byproduct: "output",
  exit: "command",
  process: "run",
  requires: "requirement",
};

/** Returns a line such as `5 runs, 4 good, 1 bad`. */
export function tally(judged: readonly Judged[]): string {
  const counts = new Map<string, number>();
  for (const { verdict } of judged) counts.set(verdict, (counts.get(verdict) ?? 0) + 1);
  const order = ["good", "bad", "fail", "unknown", "unavailable", "edited"];
  const parts = order.flatMap((verdict) => {
    const count = counts.get(verdict);
    return count === undefined ? [] : [`${count} ${verdict}`];
  });
  const all = [`${judged.length} ${judged.length === 1 ? "run" : "runs"}`, ...parts].join(", ");
  const reused = judged.filter(({ isReused }) => isReused === true).length;
  return reused === 0 ? all : `${all}; ${reused} cached`;
}

/** Tells whether every run is good or unavailable. A deploy has no unavailable runs: there they fail. */
export function canPublish(judged: readonly Judged[]): boolean {
  return judged.every(({ verdict }) => verdict === "good" || verdict === "unavailable");
}

/** Returns the error for a command that needs every run to be executed; undefined if none is unavailable. */
export function unavailableError(judged: readonly Judged[]): string | undefined {
  const ids = judged.filter(({ verdict }) => verdict === "unavailable").map(({ row }) => row.id);
  if (ids.length === 0) return undefined;
  return `${ids.join(", ")} could not be executed on this machine. Provide the missing requirements, or pass --allow-unavailable to use the accepted results unchecked.`;
}

/** Returns a line for each changed tool version with which runs still reproduced their accepted results. */
export function toolNotes(judged: readonly Judged[]): readonly string[] {
  const good = judged.filter(({ verdict }) => verdict === "good");
  return [...new Set(good.flatMap(({ row }) => toolChanges(row)))].map(
    (change) =>
      `Results were reproduced with ${change}. To record the new version: npx --no -- receipts accept`,
  );
}

/** Returns the line to print when a run ends; ids are padded to `width`. */
export function progressLine({ row, exitCode, verdict }: Judged, width = 0): string {
  const digests = row.products.map(
    ({ name, digest }) => `${name} ${digest?.sha256.slice(0, digestShown) ?? "–"}`,
  );
  const ended = exitCode === undefined ? "not run" : `exit ${exitCode}`;
  return `${verdict.padEnd(8)} ${row.id.padEnd(width)} ${ended}  ${digests.join("  ")}`;
}

/** Explains for a terminal what is wrong with a run: each part, the places that differ, both digests. */
export function explanation(judged: Judged): string {
  const { row, verdict, findings } = judged;
  const lines = [findingsReport(judged)];
  const needsOtherFix = findings.some(
    (each) => each.part === "requires" || isAboutLineEndings(each),
  );
  if (verdict === "bad" && !needsOtherFix) {
    lines.push(`  To accept this change: npx --no -- receipts accept ${row.id}`);
  }
  return lines.join("\n");
}

/** Returns a finding as one sentence, such as `input a.csv differs from the accepted version`. */
export function findingText({ part, name, message }: RerunFinding): string {
  return `${partNames[part]} ${name} ${message}`;
}

/** Returns the explanation without the advice to accept. */
export function findingsReport({ row, verdict, findings }: Judged): string {
  const lines = [`${verdict}: ${row.id}`, `  ${typedCommand(row)}`];
  return [...lines, ...findings.flatMap(findingLines)].join("\n");
}

function findingLines(finding: RerunFinding): readonly string[] {
  const { source, differences, differing, accepted, actual } = finding;
  const at = source === undefined ? "" : `${source.path}:${source.line}: `;
  const lines = [`  ${at}${findingText(finding)}`];
  if (accepted !== undefined || actual !== undefined) {
    lines.push(
      `    accepted sha256 ${accepted ?? "none"}`,
      `    now      sha256 ${actual ?? "none"}`,
    );
  }
  for (const { pointer, before, after } of differences) {
    lines.push(
      `    ${pointer === "" ? "the document" : pointer}: ${before ?? "(nothing)"} → ${after ?? "(nothing)"}`,
    );
  }
  if (differing > differences.length) {
    lines.push(`    and ${differing - differences.length} more differences`);
  }
  return lines;
}

/** Writes annotations and a step summary, when running in a workflow. */
export async function reportToWorkflow(judged: readonly Judged[]): Promise<void> {
  if (process.env["GITHUB_ACTIONS"] !== "true") return;
  // It brings a client for the network, which takes longer to load than most runs take to compare.
  const core = await import("@actions/core");
  const troubled = judged.filter(({ verdict }) => verdict !== "good");
  const annotations = troubled.flatMap(({ row, findings }) =>
    findings.map((finding) => ({ row, finding })),
  );
  const folder = annotations.length === 0 ? "." : projectInRepository();
  for (const { row, finding } of annotations.slice(0, annotationsMax)) {
    core.error(findingLines(finding).join("\n"), {
      title: `${row.id}: ${partNames[finding.part]} ${finding.name}`,
      ...(finding.source === undefined
        ? {}
        : { file: path.posix.join(folder, finding.source.path), startLine: finding.source.line }),
    });
  }
  if (annotations.length > annotationsMax) {
    core.error(`${annotations.length - annotationsMax} more findings are in the log.`);
  }
  core.setOutput("tally", tally(judged));
  core.summary.addHeading("Runs", 2).addRaw(`${tally(judged)}\n`);
  core.summary.addTable([
    ["run", "verdict", "outputs"].map((data) => ({ data, header: true })),
    ...judged.map(({ row, verdict }) => [
      row.id,
      verdict,
      row.products
        .map(
          ({ name, digest }) => `${htmlText(name)} ${digest?.sha256.slice(0, digestShown) ?? "–"}`,
        )
        .join(", "),
    ]),
  ]);
  await core.summary.write();
}
