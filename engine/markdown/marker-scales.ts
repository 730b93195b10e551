import {
  describeScaleProblem,
  findScaleProblem,
  listColumnPointers,
} from "../results/hidden-decimals.ts";
import type { MarkerTarget } from "./marker-syntax.ts";

/**
 * Describes an amount that a marker would show without its decimals, or with others. `keys` are the columns of a
 * marker that shows a table.
 */
export function describeWrongScale(
  document: unknown,
  { file, pointer = "", scale, columnScales }: MarkerTarget,
  keys: readonly string[] | undefined,
): string | undefined {
  const parts = keys?.map((key) => ({
    subject: `the column ${key} of ${file}`,
    word: `scale:${key}`,
    cells: listColumnPointers(document, pointer, key),
    stated: columnScales?.get(key),
  })) ?? [{ subject: file, word: "scale", cells: [pointer], stated: scale }];
  const checked = parts.map((part) => ({
    ...part,
    problem: findScaleProblem(document, part.cells, part.stated),
  }));
  const first =
    checked.find(({ problem }) => problem?.kind === "mixed") ??
    checked.find(({ problem }) => problem !== undefined);
  if (first?.problem === undefined) return undefined;
  const { subject, word, stated, problem } = first;
  const declarations = checked.flatMap((each) => {
    const right = each.problem ? 0 - each.problem.amount.decimals : each.stated;
    return right === undefined ? [] : `${each.word}=${right}`;
  });
  const advice =
    problem.kind === "mixed"
      ? "Give each value a marker of its own"
      : `${problem.amount.isDoubtful ? "If that input is an amount, end" : "End"} the opening comment in "with ${declarations.join(" ")}"`;
  return `${subject} stores ${describeScaleProblem(problem, stated)}. ${advice}. To show the stored integer, write ${word}=0`;
}
