import { unescape as percentDecode } from "node:querystring";
import { toPortablePath } from "../common/portable-path.ts";
import { readTokens } from "./tokens.ts";

/** Matches a sqlcommenter tag, `key='value'`, or a tag in the older format of Rails and Marginalia, `key:value`. */
const tagPattern = /(?<=^\/\*\s*|,\s*)(file|line|source_location)(?:='([^']*)'|:([^,*]*))/g;

/** Returns the file and line in a statement's sqlcommenter comment, as in `src/checkout.ts:41`. */
export function readCommentLocation(sql: string): string | undefined {
  const tags = new Map<string, string>();
  for (const { kind, text } of readTokens(sql)) {
    if (kind !== "blockComment") continue;
    for (const [, key = "", quoted, plain = ""] of text.matchAll(tagPattern))
      tags.set(key, quoted === undefined ? plain.trim() : percentDecode(quoted));
  }
  const [file, line] = [tags.get("file"), tags.get("line")];
  const location = tags.get("source_location") ?? [file, line].filter(Boolean).join(":");
  const [, path, lineNumber] = /^(?:file:\/\/)?([^\p{C}]+?):(\d+)(?::|$)/u.exec(location) ?? [];
  if (path === undefined) return undefined;
  // Marginalia's `line` is relative to the application's directory, but starts with a slash.
  const isRootedInApplication = file === undefined && !tags.has("source_location");
  return `${toPortablePath(isRootedInApplication ? path.replace(/^\/(?=(?:app|lib)\/)/, "") : path)}:${lineNumber}`;
}
