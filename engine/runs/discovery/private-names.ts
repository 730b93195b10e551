import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { createNameFinder } from "../../privacy/private-words.ts";
import type { Execution } from "../execution/execution.ts";
import { type InputContent, readTextParts } from "../inputs/content.ts";
import { readScripts } from "../inputs/scripts.ts";

// The name of a withheld output is public, and a report for each person often has that person's name.

/** Returns why a run must not be saved, if an undecided output's name has a word that only its private `sources` have. */
export function checkOutputNames(
  run: Run,
  { materials }: Execution,
  sources: readonly string[],
  isDecided: (file: string) => boolean,
): string | undefined {
  const files = run.products.map((it) => getOutputPath(run, it)).filter((it) => !isDecided(it));
  if (files.length === 0 || sources.length === 0) return undefined;
  const inputs = run.materials.filter((it) => !isWithheld(it)).map(({ name }) => name);
  const known = [readScripts(run), run.directory, ...inputs].join("\n");
  const contents = sources.flatMap((name) => materials.get(name) ?? []);
  const file = findPrivateName(files, contents, known);
  return (
    file &&
    `names the output ${file} after private data, and the name of a withheld file is public. Number such files, or discard their directory with \`add --temporary\`. If the names may be public, pass their directory to --withhold.`
  );
}

function findPrivateName(
  files: readonly string[],
  contents: readonly InputContent[],
  known: string,
): string | undefined {
  const findName = createNameFinder(files, known);
  for (const content of contents) {
    for (const text of readTextParts(content)) {
      const file = findName(text);
      if (file !== undefined) return file;
    }
  }
  return undefined;
}
