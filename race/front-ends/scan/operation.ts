// Names what a GraphQL or JSON-RPC request does, because all such requests have the same path.

import type { HttpRequest } from "../applications/http.ts";
import { parseJsonContainer } from "./request-fields.ts";

const documentPattern =
  /^\s*(?:#.*\r?\n\s*)*(?:\{(?!\s*")|(?:query|mutation|subscription|fragment)\b)/;
const stringOrCommentPattern = /"""[\s\S]*?"""|"[^"\\]*(?:\\.[^"\\]*)*"|#.*/g;

/** A bracket, an alias, a directive, a type condition, a fragment spread or a name. */
const tokenPattern = /[{}()]|(?:@|\.{3}\s*(?:on\s+)?)?\w+(?:\s*:)?/g;

/** Returns the end of a request's route, such as ` (addItem, pay)`, or "" if it has no operation. */
export function formatOperation({ path, body }: Pick<HttpRequest, "path" | "body">): string {
  const text = body.toString();
  const upload = /name="operations"\r\n(?:.+\r\n)*\r\n([\s\S]*?)\r\n--/.exec(text)?.[1];
  const form = Object.fromEntries(new URLSearchParams(text || path.replace(/^[^?]*/, "")));
  const payload = parseJsonContainer(upload ?? text) ?? { query: text, ...form };
  const names = [payload]
    .flat()
    .flatMap(listOperations)
    .filter((name) => typeof name === "string" && /^[\w./-]{1,100}$/.test(name));
  return names.length === 0 ? "" : ` (${[...new Set(names)].sort().join(", ")})`;
}

export function omitOperation(route: string): string {
  return route.replace(/ \(.*\)$/, "");
}

function listOperations(payload: unknown): readonly unknown[] {
  const { query, operationName, jsonrpc, method } = Object(payload);
  if (jsonrpc !== undefined) return [method];
  const isDocument = typeof query === "string" && documentPattern.test(query);
  const fields = isDocument ? listRootFields(query, operationName) : [];
  // A persisted query has only its name.
  return fields.length > 0 ? fields : [operationName];
}

/** Returns the fields and fragments that the chosen operation of a GraphQL document selects at its top level. */
function listRootFields(query: string, operationName: unknown): readonly string[] {
  const text = query.replace(stringOrCommentPattern, " ");
  const fields: string[] = [];
  let heading: string[] = [];
  let open = "";
  for (const [token] of text.matchAll(tokenPattern)) {
    const isChosen = heading[0] !== "fragment" && (!operationName || heading[1] === operationName);
    if (token === "}" && open === "{") heading = [];
    if ("{(".includes(token)) open += token;
    else if ("})".includes(token)) open = open.slice(0, -1);
    else if (open === "") heading.push(token);
    else if (open === "{" && isChosen) fields.push(token.replace(/^\.+\s*/, ""));
  }
  return fields.filter((name) => /^(?!__)\w+$/.test(name));
}
