/**
 * Returns the line, from 1, on which each value of a valid JSON text begins, by RFC 6901 pointer. A member
 * of an object is on the line of its key.
 */
export function pointerLines(text: string): ReadonlyMap<string, number> {
  const lines = new Map<string, number>();
  // For each open array its current index, and for each open object its current key.
  const path: (number | string)[] = [];
  let last = "[";
  for (const { token, line } of tokensOf(text)) {
    if (token === "}" || token === "]") path.pop();
    else if (last === "{" || last === "[" || last === ",") {
      const step = path.pop();
      if (step !== undefined) path.push(nextStep(step, token));
      lines.set(["", ...path].join("/"), line);
    }
    if (token === "{") path.push("");
    if (token === "[") path.push(-1);
    last = token;
  }
  return lines;
}

/** Yields the strings and every other character but white space. No JSON string spans two lines. */
function* tokensOf(text: string): Iterable<{ readonly token: string; readonly line: number }> {
  for (const [at, row] of text.split("\n").entries()) {
    for (const [token] of row.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|\S/g))
      yield { token, line: at + 1 };
  }
}

function nextStep(step: number | string, token: string): number | string {
  if (typeof step === "number") return step + 1;
  return String(JSON.parse(token)).replaceAll("~", "~0").replaceAll("/", "~1");
}
