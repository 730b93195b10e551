import type { Run } from "@receipts/formats/engine/manifest.ts";
import { describeMatch, findCopies } from "../../disclosure/find-copies.ts";
import { listPublicOutputs } from "../../paths/outputs.ts";
import type { FileChoices } from "../../privacy/choices.ts";
import { formatOutputCommand, nameOutput } from "../../privacy/notices.ts";
import { findWithheldFiles, isPrivate } from "../../privacy/withheld-files.ts";
import { expandPatterns } from "../../privacy/withheld-patterns.ts";
import { root } from "../../project.ts";
import { readAccepted } from "../../runs/comparison/accepted-files.ts";
import type { RunResult } from "../../runs/comparison/compare-run.ts";
import { createInputReader, listDependencies } from "../decision/copy-search.ts";

/** Lists the accepted outputs that stay public although they depend on a file of `--withhold`. Copies come first. */
export function formatPublicReaders(
  choices: FileChoices,
  { before, after }: Readonly<Record<"before" | "after", readonly Run[]>>,
  results: readonly RunResult[] = [],
): readonly string[] {
  if (choices.withhold.length === 0) return [];
  const named = new Set(expandPatterns(choices, after).withhold);
  const known = findWithheldFiles(before, root).inputs;
  const { inputs } = findWithheldFiles(after, root);
  const isAffected = (name: string) =>
    isPrivate(inputs.get(name)) && (named.has(name) || !isPrivate(known.get(name)));
  const read = createInputReader(results);
  const outputs = after.flatMap((run) => {
    const files = listDependencies(run, after);
    const hidden = files.filter(({ name }) => isAffected(name));
    const accepted = (hidden.length === 0 ? [] : listPublicOutputs(run)).flatMap((output) => {
      const bytes = readAccepted(run, output.file);
      return bytes === undefined ? [] : { output, bytes };
    });
    if (accepted.length === 0) return [];
    // A public output on the way may be a copy itself, so it excuses nothing.
    const sources = files.filter(({ name, from }) => !from && !inputs.has(name));
    const matches = findCopies(
      accepted.map(({ bytes }) => bytes),
      read(hidden, sources),
    );
    return accepted.map(({ output }, at) => {
      const match = matches[at];
      const note = match && ` ${describeMatch(match)} ${match.name}`;
      return {
        rank: match === undefined ? 2 : Number(!match.isCertain),
        line: `  ${nameOutput(run, output)}${note ?? ""}: ${formatOutputCommand(run, output, "--withhold")}`,
      };
    });
  });
  if (outputs.length === 0) return [];
  const prefix = outputs.some(({ rank }) => rank < 2) ? "warning: these" : "These";
  return [
    `${prefix} results depend on a withheld file, and stay public. To withhold one, run its command:`,
    ...outputs.toSorted((one, other) => one.rank - other.rank).map(({ line }) => line),
  ];
}
