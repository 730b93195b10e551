import { decodeReferences, getAttribute, type HtmlToken } from "./html.ts";

// Reads the code of a rendered code block, without the title, buttons and line numbers of a theme.

/**
 * The text of a `pre` element. `undecorated` also lacks what may be a theme's addition within the element. Only a style
 * tells that from code.
 */
export type CodeBlock = { readonly text: string; readonly undecorated: string };

/** A piece of text, or the end of a line that only markup shows. `isAlone` means that it fills an element. */
type Piece = { readonly text: string; readonly isAlone: boolean; readonly isCode: boolean } | "end";

type Position = "line start" | "after number" | "code";

/** Returns the code blocks among some tokens. A column of line numbers beside a block is none. */
export function getCodeBlocks(tokens: readonly HtmlToken[]): CodeBlock[] {
  const blocks = splitPreElements(tokens).map((pieces) => ({
    text: join(pieces),
    undecorated: join(withoutLineNumbers(withoutLabels(pieces))),
  }));
  return blocks.filter(({ text }, at) => at === blocks.length - 1 || !isNumbering(text));
}

function splitPreElements(tokens: readonly HtmlToken[]): Piece[][] {
  const elements: Piece[][] = [];
  let [preDepth, codeDepth] = [0, 0];
  const getName = (at: number) => {
    const token = tokens[at];
    return token?.kind === "tag" ? token.name : "";
  };
  for (const [at, token] of tokens.entries()) {
    const name = getName(at);
    if (name === "pre") elements.push([]);
    preDepth = Math.max(0, preDepth + Number(name === "pre") - Number(name === "/pre"));
    codeDepth += Number(name === "code") - Number(name === "/code");
    const pieces = preDepth > 0 ? elements.at(-1) : undefined;
    if (token.kind === "text") {
      const isAlone = getName(at + 1) === `/${getName(at - 1)}`;
      pieces?.push({ text: decodeReferences(token.text), isAlone, isCode: codeDepth > 0 });
    } else if (name === "br") pieces?.push({ text: "\n", isAlone: false, isCode: true });
    else if (startsLine(token)) pieces?.push("end");
  }
  return elements;
}

function startsLine(token: HtmlToken): boolean {
  if (token.kind !== "tag") return false;
  const classes = getAttribute(token, "class") ?? "";
  return /^(?:div|li|tr)$/.test(token.name) || /(?:^|[\s-])line(?:\s|$)/.test(classes);
}

/** Removes words such as "Copy" that are in an element of their own, beside the `code` element. */
function withoutLabels(pieces: readonly Piece[]): readonly Piece[] {
  if (!pieces.some((piece) => piece !== "end" && piece.isCode)) return pieces;
  return pieces.filter((it) => it === "end" || it.isCode || !it.isAlone || /\d/.test(it.text));
}

/** Removes the first element of each line, if every line starts with one and they number the lines. */
function withoutLineNumbers(pieces: readonly Piece[]): readonly Piece[] {
  const numbers: string[] = [];
  const code: Piece[] = [];
  let position: Position | "unnumbered line" = "line start";
  for (const piece of pieces) {
    if (position === "line start" && piece !== "end" && isNumberElement(piece)) {
      numbers.push(piece.text);
      position = "after number";
      continue;
    }
    position = advance(position, piece);
    if (position === "unnumbered line") return pieces;
    code.push(piece);
  }
  return isNumbering(numbers.join("\n")) ? code : pieces;
}

function isNumberElement({ text, isAlone }: Exclude<Piece, "end">): boolean {
  return isAlone && /^[ \d]+$/.test(text);
}

/** Returns the position after a piece of code. Markup between a line's number and its code ends no line. */
function advance(position: Position, piece: Piece): Position | "unnumbered line" {
  if (piece === "end") return position === "code" ? "line start" : position;
  const lines = piece.text.split("\n");
  const unnumbered = position === "line start" ? lines : lines.slice(1);
  if (unnumbered.some((line) => line.trim() !== "")) return "unnumbered line";
  return unnumbered.length > 0 ? "line start" : "code";
}

/** Returns whether a text has only ascending integers, one on a line. A theme may skip some lines. */
function isNumbering(text: string): boolean {
  const lines = text.split("\n").flatMap((line) => line.trim() || []);
  return lines.every((it, at) => /^\d+$/.test(it) && Number(it) > Number(lines[at - 1] ?? -1));
}

function join(pieces: readonly Piece[]): string {
  return pieces.map((piece) => (piece === "end" ? "\n" : piece.text)).join("");
}
