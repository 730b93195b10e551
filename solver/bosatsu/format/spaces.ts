import type { Piece } from "./pieces.ts";

/** Joins the tokens of a line with normalized spacing. */
export function withSpaces(pieces: readonly Piece[]): string {
  let text = "";
  const braces: boolean[] = [];
  for (const [index, piece] of pieces.entries()) {
    const before = pieces[index - 1];
    if (piece.text === "{") braces.push(isRecord(before));
    const roomy = braces.at(-1) ?? false;
    if (before !== undefined && isApart(before, piece, roomy)) text += " ";
    text += piece.text;
    if (piece.text === "}") braces.pop();
  }
  return text;
}

/** `Point { x: 1 }` has room inside its braces, a dictionary `{"x": 1}` has none. */
function isRecord(before: Piece | undefined): boolean {
  return before !== undefined && /^[A-Z]/.test(before.text);
}

function isApart(left: Piece, right: Piece, roomy: boolean): boolean {
  if (left.text === "{" && right.text === "}") return false;
  if (left.text === "{" || right.text === "}") return roomy;
  if (right.text === "{" && isRecord(left)) return true;
  if (left.tag === "open" || right.tag === "close") return false;
  if (right.tag === "comma" || right.tag === "colon") return false;
  if (left.tag === "comma" || left.tag === "colon") return true;
  if (isArrow(left) || isArrow(right)) return true;
  return right.spaced;
}

function isArrow({ text }: Piece): boolean {
  return text === "=" || text === "->" || text === "<-";
}
