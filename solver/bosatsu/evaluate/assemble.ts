import { asLimit } from "./limit.ts";

/**
 * Builds a text by expanding parts into strings and further parts, without recursion, since values may
 * nest deeply. Throws `EvaluationLimit` when the text exceeds the maximum string length.
 */
export function assemble<Part extends object>(
  root: Part,
  expand: (part: Part) => readonly (string | Part)[],
): string {
  const stack: (string | Part)[] = [root];
  let text = "";
  try {
    for (let piece = stack.pop(); piece !== undefined; piece = stack.pop()) {
      if (typeof piece === "string") text += piece;
      else for (const each of expand(piece).toReversed()) stack.push(each);
    }
    return text;
  } catch (thrown) {
    throw asLimit(thrown);
  }
}
