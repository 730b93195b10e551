/** A range of text, in UTF-16 code units. */
type TextRange = { readonly start: number; readonly end: number };

/** Locates the value that an RFC 6901 pointer names in valid JSON text, or its nearest existing ancestor. */
export function locateJsonPointer(text: string, pointer: string): TextRange {
  const tokens = tokenize(text);
  const ends = mapValueEnds(tokens.map(({ token }) => token));
  let position = 0;
  for (const segment of pointer.split("/").slice(1)) {
    const next = findMember(
      tokens,
      ends,
      position,
      segment.replaceAll("~1", "/").replaceAll("~0", "~"),
    );
    if (next === undefined) break;
    position = next;
  }
  const last = ends.get(position) ?? position;
  return { start: tokens[position]?.start ?? 0, end: tokens[last]?.end ?? text.length };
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
  const open: number[] = [];
  for (const [position, token] of tokens.entries()) {
    if (token === "[" || token === "{") open.push(position);
    else if (token === "]" || token === "}") ends.set(open.pop() ?? position, position);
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
  const opening = tokens[position]?.token;
  if (opening !== "[" && opening !== "{") return undefined;
  const last = ends.get(position) ?? position;
  let member = position + 1;
  for (let index = 0; member < last; index += 1) {
    const value = opening === "{" ? member + 2 : member;
    const isMatch =
      opening === "{" ? parseKey(tokens[member]?.token) === segment : String(index) === segment;
    if (isMatch) return value;
    member = (ends.get(value) ?? last) + 2;
  }
  return undefined;
}

function parseKey(token: string | undefined): unknown {
  return token?.startsWith('"') === true ? JSON.parse(token) : undefined;
}
