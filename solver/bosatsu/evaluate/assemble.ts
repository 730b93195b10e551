import { asLimit } from "./limit.ts";

/**
 * Builds a text by expanding parts into strings and further parts, without recursion, since values may
 * nest deeply. Throws `EvaluationLimit` when the text exceeds the maximum string length.
 */
export function assemble<Part extends object>(
  root: Part,
  open: (part: Part) => readonly (string | Part)[],
): string {
  const left: (string | Part)[] = [root];
  let text = "";
  try {
    for (let piece = left.pop(); piece !== undefined; piece = left.pop()) {
      if (typeof piece === "string") text += piece;
      else for (const each of open(piece).toReversed()) left.push(each);
    }
    return text;
  } catch (thrown) {
    throw asLimit(thrown);
  }
}
