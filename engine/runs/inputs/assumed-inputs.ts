import type { Run } from "@receipts/formats/engine/manifest.ts";
import { everyFile } from "./globs.ts";

// Without a tracer, `add` assumes that a command reads every file. A change in one of them is then a reason to execute
// the run, but only its outputs decide the verdict.

/** Returns whether a run's inputs are all files of the project, most of which it never reads. */
export function hasAssumedInputs({ globs = [] }: Run): boolean {
  return globs.includes(everyFile);
}

/** Returns a run with the input files and links of another version of it, if its inputs are assumed. */
export function withAssumedInputs(run: Run, { materials, links }: Run): Run {
  if (!hasAssumedInputs(run)) return run;
  const { links: _, ...rest } = run;
  return { ...rest, materials, ...(links && { links }) };
}
