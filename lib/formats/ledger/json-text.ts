// Works on valid JSON text without parsing it. PostgreSQL stores numbers that a double cannot hold, and nests deeper than
// `JSON.stringify` can recurse.

/** The deepest level that gets lines of its own. Deeper levels stay on one line, so the output cannot grow quadratically. */
const indentedDepthMax = 50;

/** Lays out JSON text as `JSON.stringify` does with two spaces. `margin` precedes every line but the first. */
export function indentJson(json: string, margin = ""): string {
  let depth = 0;
  const breakLine = (level: number) =>
    depth > indentedDepthMax ? "" : `\n${margin}${"  ".repeat(level)}`;
  return replaceOutsideStrings(json, /\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === "{" || token === "[") {
      depth += 1;
      return token + breakLine(depth);
    }
    if (token === "}" || token === "]") {
      const line = breakLine(depth - 1);
      depth -= 1;
      return line + token;
    }
    if (token === ",") return token + breakLine(depth);
    return token === ":" ? ": " : token.replaceAll(/\s/g, "");
  });
}

/** Turns every number into a string of the same characters. */
export function quoteNumbers(json: string): string {
  return replaceOutsideStrings(json, /-?\d[\d.eE+-]*/g, (number) => `"${number}"`);
}

/** Skips strings with a loop, because a pattern for a whole string exhausts the stack on millions of escapes. */
function replaceOutsideStrings(
  json: string,
  pattern: RegExp,
  replace: (match: string) => string,
): string {
  let result = "";
  let start = 0;
  for (let open = json.indexOf('"'); open !== -1; open = json.indexOf('"', start)) {
    let close = open + 1;
    while (close < json.length && json[close] !== '"') close += json[close] === "\\" ? 2 : 1;
    result += json.slice(start, open).replaceAll(pattern, replace) + json.slice(open, close + 1);
    start = close + 1;
  }
  return result + json.slice(start).replaceAll(pattern, replace);
}
