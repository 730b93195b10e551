import type { FormatToken } from "./tokens.ts";

/** Joins the tokens of a line with normalized spacing. */
export function joinTokens(tokens: readonly FormatToken[]): string {
  let text = "";
  const isRecordBraceStack: boolean[] = [];
  for (const [index, token] of tokens.entries()) {
    const previous = tokens[index - 1];
    if (token.text === "{") isRecordBraceStack.push(isRecord(previous));
    const isPadded = isRecordBraceStack.at(-1) ?? false;
    if (previous !== undefined && needsSpace(previous, token, isPadded)) text += " ";
    text += token.text;
    if (token.text === "}") isRecordBraceStack.pop();
  }
  return text;
}

/** Detects a record: `Point { x: 1 }` has spaces inside its braces, and a dictionary `{"x": 1}` has none. */
function isRecord(previous: FormatToken | undefined): boolean {
  return previous !== undefined && /^[A-Z]/.test(previous.text);
}

function needsSpace(left: FormatToken, right: FormatToken, isPadded: boolean): boolean {
  if (left.text === "{" && right.text === "}") return false;
  if (left.text === "{" || right.text === "}") return isPadded;
  if (right.text === "{" && isRecord(left)) return true;
  if (left.tag === "open" || right.tag === "close") return false;
  if (right.tag === "comma" || right.tag === "colon") return false;
  if (left.tag === "comma" || left.tag === "colon") return true;
  if (isArrowOrEquals(left) || isArrowOrEquals(right)) return true;
  return right.hasSpaceBefore;
}

function isArrowOrEquals({ text }: FormatToken): boolean {
  return text === "=" || text === "->" || text === "<-";
}
