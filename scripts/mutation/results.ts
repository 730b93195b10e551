import { readFileSync, writeFileSync } from "node:fs";
import {
  decodeMutation,
  decodeMutationInputs,
  encodeMutation,
  encodeMutationInputs,
} from "@receipts/formats/site/stress-tests.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import packageJson from "../../package.json" with { type: "json" };
import { inRoot } from "../common/paths.ts";
import type { MutationOutcome } from "./outcome.ts";
import { type LoadedTarget, mutationTargets } from "./targets.ts";

const resultsPath = inRoot("scripts", "mutation", "results.json");
const inputsPath = inRoot("scripts", "mutation", "inputs.json");

type FileDigests = Readonly<Record<string, string>>;

/** Returns the SHA-256 digest of each source and test file of a target, by path. */
export function digestInputs({ files, tests }: LoadedTarget): FileDigests {
  const digest = (file: string) => sha256(readFileSync(inRoot(file)));
  return Object.fromEntries([...files, ...tests].map((file) => [file, digest(file)]));
}

/** Returns the number of lines in a target's source files. */
export function countLines({ files }: LoadedTarget): number {
  const lineCounts = files.map((file) => readFileSync(inRoot(file), "utf8").split("\n").length - 1);
  return lineCounts.reduce((sum, count) => sum + count, 0);
}

/** Replaces a target's counts in `results.json`, and the digests of the measured files in `inputs.json`. */
export function saveOutcome(outcome: MutationOutcome, digests: FileDigests, lines: number): void {
  const rows = decodeMutation(readFileSync(resultsPath, "utf8"));
  const counts = { ...outcome, version: packageJson.version, lines };
  writeFileSync(resultsPath, encodeMutation(replaceRow(rows, counts)));
  const inputs = decodeMutationInputs(readFileSync(inputsPath, "utf8"));
  const row = { kernel: outcome.kernel, digests };
  writeFileSync(inputsPath, encodeMutationInputs(replaceRow(inputs, row)));
}

/** Returns the rows in the order of the targets, with `row` in place of its target's previous one. */
function replaceRow<Row extends { readonly kernel: string }>(
  rows: readonly Row[],
  row: Row,
): Row[] {
  const rowsByTarget = new Map([...rows, row].map((each) => [each.kernel, each]));
  return mutationTargets.flatMap(({ name }) => rowsByTarget.get(name) ?? []);
}
