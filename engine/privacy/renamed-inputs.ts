import { existsSync } from "node:fs";
import path from "node:path";
import { isWithheld, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { isGlob } from "../paths/globs.ts";
import { inRoot } from "../project.ts";
import type { FileChoices } from "./choices.ts";

/**
 * Returns the inputs of an added run that may be a withheld file that has vanished, each with that file. The content is
 * no guide: it may have been edited, and a removed run leaves no digest.
 */
export function findRenamedInputs(
  run: Run,
  { runs, withheld = [] }: Manifest,
  { publish, withhold }: FileChoices,
): ReadonlyMap<string, string> {
  const known = runs.flatMap(({ materials }) => materials);
  const sources = known.filter((input) => !input.from && isWithheld(input)).map(({ name }) => name);
  const vanished = [...withheld, ...sources]
    .filter((name) => !isGlob(name) && !/\/std(?:out|err)\.txt$/.test(name))
    .filter((name) => !existsSync(inRoot(name)));
  const decided = new Set([...known.map(({ name }) => name), ...publish, ...withhold]);
  return new Map(
    run.materials
      .filter(({ name, from }) => !from && !decided.has(name))
      .flatMap(({ name }) => {
        const former = vanished.find((other) => isSameKind(name, other));
        return former === undefined ? [] : [[name, former] as const];
      }),
  );
}

/** Returns whether two files share an extension, as `a.csv` and `b.CSV.bak` do. All tables count as one kind. */
function isSameKind(one: string, other: string): boolean {
  return listKinds(one).some((kind) => listKinds(other).includes(kind));
}

function listKinds(name: string): readonly string[] {
  const extensions = path.posix.basename(name).toLowerCase().split(".").slice(1);
  if (extensions.length === 0) return [""];
  return extensions.map((extension) => extension.replace(/^(?:tsv|txt|dat|xlsx?|parquet)$/, "csv"));
}
