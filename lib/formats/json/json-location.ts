import { escapePointerToken, splitPointer } from "./json-pointer.ts";

/** A range of text, in UTF-16 code units. */
type TextRange = { readonly start: number; readonly end: number };

/** Locates the value that an RFC 6901 pointer names in valid JSON text, or its nearest existing ancestor. */
export function locateJsonPointer(text: string, pointer: string): TextRange {
  const tokens = tokenize(text);
  const ends = mapValueEnds(tokens.map(({ token }) => token));
  let position = 0;
  for (const segment of splitPointer(pointer)) {
    const next = findMember(tokens, ends, position, segment);
    if (next === undefined) break;
    position = next;
  }
  const last = ends.get(position) ?? position;
  return { start: tokens[position]?.start ?? 0, end: tokens[last]?.end ?? text.length };
}

/**
 * Maps the RFC 6901 pointer of each value in valid JSON text to the one-based line on which the value begins. For a
 * member of an object, that is the line of its key.
 */
export function mapPointerLines(text: string): ReadonlyMap<string, number> {
  const lines = new Map<string, number>();
  // The current index of each open array, and the current key of each open object.
  const path: (number | string)[] = [];
  let previous = "[";
  for (const { token, line } of tokenizeLines(text)) {
    if (token === "}" || token === "]") path.pop();
    else if (previous === "{" || previous === "[" || previous === ",") {
      const segment = path.pop();
      if (segment !== undefined) path.push(getNextSegment(segment, token));
      lines.set(["", ...path].join("/"), line);
    }
    if (token === "{") path.push("");
    if (token === "[") path.push(-1);
    previous = token;
  }
  return lines;
}

/** Yields each token with its line number. No JSON token spans two lines. */
function* tokenizeLines(text: string): Iterable<{ readonly token: string; readonly line: number }> {
  for (const [index, lineText] of text.split("\n").entries()) {
    for (const { token } of tokenize(lineText)) yield { token, line: index + 1 };
  }
}

function getNextSegment(segment: number | string, token: string): number | string {
  return typeof segment === "number" ? segment + 1 : escapePointerToken(String(parseKey(token)));
}

type Token = TextRange & { readonly token: string };

function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = [];
  const token = /[[\]{},:"]|[^\s[\]{},:"]+/g;
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const start = match.index;
    // A regular expression would overflow the stack on a long string.
    if (match[0] === '"') token.lastIndex = findStringEnd(text, start);
    tokens.push({ token: text.slice(start, token.lastIndex), start, end: token.lastIndex });
  }
  return tokens;
}

function findStringEnd(text: string, start: number): number {
  let position = start + 1;
  while (position < text.length && text[position] !== '"')
    position += text[position] === "\\" ? 2 : 1;
  return position + 1;
}

/** Maps the first token of each value to its last token. */
function mapValueEnds(tokens: readonly string[]): ReadonlyMap<number, number> {
  const ends = new Map<number, number>();
  const openBrackets: number[] = [];
  for (const [position, token] of tokens.entries()) {
    if (token === "[" || token === "{") openBrackets.push(position);
    else if (token === "]" || token === "}") ends.set(openBrackets.pop() ?? position, position);
    else if (token !== "," && token !== ":") ends.set(position, position);
  }
  return ends;
}

/** Returns the first token of the member `segment` in the array or object that begins at token `position`. */
function findMember(
  tokens: readonly { readonly token: string }[],
  ends: ReadonlyMap<number, number>,
  position: number,
  segment: string,
): number | undefined {
  const openingToken = tokens[position]?.token;
  if (openingToken !== "[" && openingToken !== "{") return undefined;
  const last = ends.get(position) ?? position;
  let member = position + 1;
  for (let index = 0; member < last; index += 1) {
    const value = openingToken === "{" ? member + 2 : member;
    const isMatch =
      openingToken === "{"
        ? parseKey(tokens[member]?.token) === segment
        : String(index) === segment;
    if (isMatch) return value;
    member = (ends.get(value) ?? last) + 2;
  }
  return undefined;
}

function parseKey(token: string | undefined): unknown {
  return token?.startsWith('"') === true ? JSON.parse(token) : undefined;
}
