import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin } from "../../paths/globs.ts";
import { listOutputPaths } from "../../paths/outputs.ts";
import { acceptedDirectory, inRoot } from "../../project.ts";
import { getContentBytes, type InputContent } from "../../runs/inputs/content.ts";
import { createStoredOutputReader, type OutputReader } from "../../runs/inputs/read-inputs.ts";

/** The outputs as they were when `accept` started. */
export type StoredOutputs = {
  readonly read: OutputReader;
  /** Returns a run's outputs by path. Call it before its artifacts change, because only those have a new or withheld output. */
  readonly keep: (run: Run) => ReadonlyMap<string, InputContent>;
};

export function openStoredOutputs(runs: readonly Run[]): StoredOutputs {
  const readFile = createStoredOutputReader(runs);
  const kept = new Map<string, ReadonlyMap<string, InputContent>>();
  const load = (id: string, name: string): readonly (readonly [string, InputContent])[] => {
    try {
      const content = readFile(id, name);
      const staysOnDisk = "file" in content && isWithin(content.file, inRoot(acceptedDirectory));
      return [[name, staysOnDisk ? content : getContentBytes(content)]];
    } catch {
      // A fresh clone lacks the withheld outputs.
      return [];
    }
  };
  return {
    read: (id, name) => kept.get(id)?.get(name) ?? readFile(id, name),
    keep(run) {
      const outputs =
        kept.get(run.id) ?? new Map(listOutputPaths(run).flatMap((name) => load(run.id, name)));
      kept.set(run.id, outputs);
      return outputs;
    },
  };
}
