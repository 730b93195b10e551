// Rewrites the text of an `update`. The server checks each result before it is used.

/** Matches comments, strings and quoted names, and then words, punctuation and the end of the text. */
const tokenPattern =
  /--.*|\/\*[\s\S]*?\*\/|e'(?:\\[\s\S]|''|[^'\\])*'|'[^']*'|"[^"]*"|(\$\w*\$)[\s\S]*?\1|[\p{L}\d_$]+|[()[\],=;]|$/giu;

/** Gives each `update` a `returning` clause, without which a plan does not count the updated rows. */
export function addReturning(sql: string): string {
  // The words so far within each open parenthesis.
  const levels: string[][] = [[]];
  return sql.replaceAll(tokenPattern, (token) => {
    if (token === "(") levels.push([]);
    else if (/^\w+$/.test(token)) levels.at(-1)?.push(token.toLowerCase());
    if (![")", ";", ""].includes(token)) return token;
    const words = levels.pop()?.join(" ") ?? "";
    const isUpdate = /(?<!\b(?:do|then) )\bupdate\b.* set\b/.test(words);
    return isUpdate && !/\breturning\b/.test(words) ? `\nreturning 1${token}` : token;
  });
}

/** The parts of `update TARGET set COLUMN = VALUE, … from SOURCES where CONDITION`. Each ends with a line break. */
type UpdateClauses = {
  readonly target: string;
  /** The name by which the statement refers to its table. */
  readonly alias: string;
  readonly values: readonly string[];
  readonly sources: string;
  readonly condition: string;
};

/** Returns undefined for a statement of any other form. */
export function splitUpdate(sql: string): UpdateClauses | undefined {
  const tokens = listOuterTokens(sql);
  const find = (word: string) =>
    tokens.findIndex((each, at) => each.word === word && tokens[at - 1]?.word !== "distinct");
  const [set, from, where] = [find("set"), find("from"), find("where")];
  if (tokens[0]?.word !== "update" || set < 0 || from < set || where < from) return undefined;
  const findAfter = (start: number, words: readonly string[]) =>
    tokens.findIndex(({ word }, at) => at > start && words.includes(word));
  const slice = (after: number, before: number) =>
    `${sql.slice(tokens[after]?.end, tokens[before]?.start)}\n`;
  const values: string[] = [];
  for (let start = set; start < from; ) {
    const comma = findAfter(start, [","]);
    const end = comma < 0 || comma > from ? from : comma;
    values.push(slice(findAfter(start, ["="]), end));
    start = end;
  }
  return {
    target: slice(0, set),
    alias: sql.slice(tokens[set - 1]?.start, tokens[set - 1]?.end),
    values,
    sources: slice(from, where),
    condition: slice(where, findAfter(where, ["returning", ";", ""])),
  };
}

/** Lists the tokens outside parentheses and brackets, without comments. */
function listOuterTokens(sql: string) {
  let depth = 0;
  return Array.from(sql.matchAll(tokenPattern)).flatMap(({ 0: token, index: start }) => {
    if (token === "(" || token === "[") depth += 1;
    const isOuter = depth === 0 && !/^(?:--|\/\*)/.test(token);
    if (token === ")" || token === "]") depth -= 1;
    return isOuter ? [{ word: token.toLowerCase(), start, end: start + token.length }] : [];
  });
}
