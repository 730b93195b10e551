import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Correction } from "@receipts/formats/engine/corrections.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getStreamPath, listRunOutputs } from "../paths/outputs.ts";
import { decodeOutput, undoValues } from "./changed-values.ts";
import { readCorrections } from "./corrections-file.ts";
import { findPrivateRuns } from "./private-runs.ts";

/** An output with the numbers that it had before and after a correction. All else in it is as it is today. */
export type OutputChange = {
  readonly versions?: Readonly<Record<"before" | "after" | "present", Uint8Array>>;
  /** Whether the versions differ in all that the correction changed. */
  readonly isComplete: boolean;
};

export type RunCorrection = Pick<Correction, "date" | "reason"> & {
  readonly run: Run;
  /** By name. */
  readonly outputs: ReadonlyMap<string, OutputChange>;
};

/** Reads the corrections of all runs, newest first. Throws `UnusableFileError`. */
export function loadCorrections(runs: readonly Run[], root: string): readonly RunCorrection[] {
  const corrected = runs
    .map((run) => ({ run, corrections: readCorrections(run.id, runs, root) }))
    .filter(({ corrections }) => corrections.length > 0);
  if (corrected.length === 0) return [];
  const privateRuns = findPrivateRuns(runs, root);
  return corrected
    .flatMap(({ run, corrections }) =>
      undoCorrections(run, corrections, (name) => {
        const file = path.join(root, getStreamPath(run.id, name));
        const isQuotable = !privateRuns.has(run.id) && listsOutput(run, name) && existsSync(file);
        return isQuotable ? decodeOutput(name, readFileSync(file)) : undefined;
      }),
    )
    .sort((one, other) => Date.parse(other.date) - Date.parse(one.date));
}

/** An old value is restored only if its successor is still there, or has been restored by a later correction. */
function undoCorrections(
  run: Run,
  corrections: readonly Correction[],
  readPresent: (name: string) => string | undefined,
): readonly RunCorrection[] {
  const texts = new Map<string, string>();
  return corrections.toReversed().map(({ date, reason, outputs, values, valueCount }) => {
    const changes = outputs.map(({ name, hasOtherChanges }): [string, OutputChange] => {
      const present = readPresent(name);
      if (present === undefined) return [name, { isComplete: false }];
      const own = values.filter(({ output }) => output === name);
      const after = texts.get(name) ?? present;
      const { text: before, count } = undoValues(name, after, own);
      texts.set(name, before);
      const versions = {
        before: Buffer.from(before),
        after: Buffer.from(after),
        present: Buffer.from(present),
      };
      const isComplete = !hasOtherChanges && count === own.length && values.length === valueCount;
      return [name, { versions, isComplete }];
    });
    return { run, date, reason, outputs: new Map(changes) };
  });
}

function listsOutput(run: Run, name: string): boolean {
  return listRunOutputs(run).some(({ file }) => file === name);
}
