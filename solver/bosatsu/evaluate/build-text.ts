import { toLimitError } from "./limit.ts";

/**
 * Builds a string by repeatedly expanding parts into strings and further parts. It uses an explicit stack, because
 * values may nest deeply. Throws `EvaluationLimit` when the result exceeds the maximum string length.
 */
export function buildText<Part extends object>(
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
    throw toLimitError(thrown);
  }
}
