import type { RerunFinding } from "@receipts/formats/engine/rerun-report.ts";
import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { tryParseJson } from "../../bytes.ts";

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
  const left = before.split("\n");
  const right = after.split("\n");
  const index = left.findIndex((line, at) => line !== right[at]);
  return (index === -1 ? left.length : index) + 1;
}
