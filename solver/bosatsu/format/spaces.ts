import type { FormatToken } from "./tokens.ts";

/** Joins the tokens of a line with normalized spacing. */
export function joinTokens(tokens: readonly FormatToken[]): string {
  let text = "";
  const braces: boolean[] = [];
  for (const [index, piece] of tokens.entries()) {
    const before = tokens[index - 1];
    if (piece.text === "{") braces.push(isRecord(before));
    const isPadded = braces.at(-1) ?? false;
    if (before !== undefined && needsSpace(before, piece, isPadded)) text += " ";
    text += piece.text;
    if (piece.text === "}") braces.pop();
  }
  return text;
}

/** Detects a record: `Point { x: 1 }` has spaces inside its braces, and a dictionary `{"x": 1}` has none. */
function isRecord(before: FormatToken | undefined): boolean {
  return before !== undefined && /^[A-Z]/.test(before.text);
}

function needsSpace(left: FormatToken, right: FormatToken, isPadded: boolean): boolean {
  if (left.text === "{" && right.text === "}") return false;
  if (left.text === "{" || right.text === "}") return isPadded;
  if (right.text === "{" && isRecord(left)) return true;
  if (left.tag === "open" || right.tag === "close") return false;
  if (right.tag === "comma" || right.tag === "colon") return false;
  if (left.tag === "comma" || left.tag === "colon") return true;
  if (isArrow(left) || isArrow(right)) return true;
  return right.spaced;
}

function isArrow({ text }: FormatToken): boolean {
  return text === "=" || text === "->" || text === "<-";
}
