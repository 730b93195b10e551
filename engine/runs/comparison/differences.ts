import type { RerunFinding } from "@receipts/formats/engine/rerun-report.ts";
import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";

/** The first line in which two texts differ and, for JSON, the differing values. */
export type OutputDifferences = Pick<RerunFinding, "differences" | "differing"> & {
  readonly line: number;
};

const differencesMax = 20;

/** Compares two texts. Lines count from 1; a text that is a prefix of the other differs after its end. */
export function findDifferences(before: Buffer, after: Buffer): OutputDifferences {
  const [left, right] = [before.toString("utf8"), after.toString("utf8")];
  const line = findFirstDifferentLine(left, right);
  const [one, other] = [tryParseJson(left), tryParseJson(right)];
  if (one === undefined || other === undefined) return { line, differences: [], differing: 0 };
  const all = findJsonDifferences(one, other);
  const differences = all.slice(0, differencesMax).map((each) => ({
    pointer: each.pointer,
    ...(each.before === undefined ? {} : { before: each.before }),
    ...(each.after === undefined ? {} : { after: each.after }),
  }));
  return { line, differences, differing: all.length };
}

function findFirstDifferentLine(before: string, after: string): number {
  let line = 1;
  for (let at = 0; at < before.length || at < after.length; at += 1) {
    if (before[at] === after[at]) line += before[at] === "\n" ? 1 : 0;
    // One text may end where the other has a further line.
    else return (before[at] ?? "\n") === (after[at] ?? "\n") ? line + 1 : line;
  }
  return line + 1;
}
