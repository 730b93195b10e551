import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";

type Leaf = { readonly pointer: string; readonly text: string; readonly start: number };

/** The current index of each open list, and the current key of each open object. */
type Path = (number | string)[];

/** Splits `{"a": [1]}` into `{`, `"a"`, `:`, `[`, `1`, `]` and `}`. */
const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** Lists the values of valid JSON text that are no list or object, as they are written. */
export function listJsonLeaves(json: string): readonly Leaf[] {
  const leaves: Leaf[] = [];
  const path: Path = [];
  let previous = "";
  for (const { 0: text, index: start } of json.matchAll(tokenPattern)) {
    const isInObject = typeof path.at(-1) === "string";
    if ("{}[],:".includes(text)) followPunctuation(path, text);
    else if (isInObject && previous !== ":")
      path.splice(-1, 1, escapePointerToken(JSON.parse(text)));
    else leaves.push({ pointer: ["", ...path].join("/"), text, start });
    previous = text;
  }
  return leaves;
}

function followPunctuation(path: Path, token: string): void {
  const segment = path.at(-1);
  if (token === "{") path.push("");
  if (token === "[") path.push(0);
  if (token === "}" || token === "]") path.pop();
  if (token === "," && typeof segment === "number") path.splice(-1, 1, segment + 1);
}
