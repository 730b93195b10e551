import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";

type Leaf = { readonly pointer: string; readonly text: string; readonly start: number };

/** Splits `{"a": [1]}` into `{`, `"a"`, `:`, `[`, `1`, `]` and `}`. */
const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** Lists the values of valid JSON text that are no list or object, as they are written. */
export function listJsonLeaves(json: string): readonly Leaf[] {
  const leaves: Leaf[] = [];
  // The current index of each open list, and the current key of each open object.
  const path: (number | string)[] = [];
  let previous = "";
  for (const { 0: text, index: start } of json.matchAll(tokenPattern)) {
    const segment = path.at(-1);
    if (text === "{" || text === "[") path.push(text === "{" ? "" : 0);
    else if (text === "}" || text === "]") path.pop();
    else if (text === "," && typeof segment === "number") path.splice(-1, 1, segment + 1);
    else if (typeof segment === "string" && (previous === "{" || previous === ","))
      path.splice(-1, 1, escapePointerToken(JSON.parse(text)));
    else if (text !== "," && text !== ":")
      leaves.push({ pointer: ["", ...path].join("/"), text, start });
    previous = text;
  }
  return leaves;
}
