import { statSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { SearchedFiles } from "../../disclosure/find-copies.ts";
import { inRoot } from "../../project.ts";
import type { RunResult } from "../../runs/comparison/compare-run.ts";
import { type InputContent, readContent } from "../../runs/inputs/content.ts";

/** A run that is being accepted. */
export type SearchedRun = {
  readonly run: Run;
  readonly runs: readonly Run[];
  /** The versions in the manifest. */
  readonly entry: Run;
  readonly entries: readonly Run[];
  /** The new content of its outputs, by name. */
  readonly outputs: ReadonlyMap<string, Buffer>;
  readonly files: SearchedFiles;
};

/** Lists the inputs of a run, and then those of all runs that it reads from. */
export function listDependencies(run: Run, runs: readonly Run[]): Run["materials"] {
  const found = new Set([run]);
  for (const { materials } of found)
    for (const { from } of materials.filter((input) => input.from))
      found.add(runs.find(({ id }) => id === from) ?? run);
  return [...found].flatMap(({ materials }) => materials);
}

/** Returns a function that reads the files for a search as the runs have read them, or else from the project. */
export function createInputReader(results: readonly RunResult[]) {
  const contents = new Map(
    results.flatMap((it) => [...((it.execution ?? it.accepted)?.materials ?? [])]),
  );
  const read = (name: string): InputContent | undefined =>
    contents.get(name) ??
    (statSync(inRoot(name), { throwIfNoEntry: false })?.isFile()
      ? readContent(inRoot(name))
      : undefined);
  const readAll = (inputs: Run["materials"]) =>
    new Map(
      inputs.flatMap(({ name }) => {
        const content = read(name);
        return content === undefined ? [] : [[name, content] as const];
      }),
    );
  return (withheld: Run["materials"], published: Run["materials"]): SearchedFiles => ({
    withheld: readAll(withheld),
    published: readAll(published),
  });
}
