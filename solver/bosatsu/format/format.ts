import { parse } from "../parse/parse.ts";
import type { Problem } from "../tree/problem.ts";
import { plainSource, type Source } from "../tree/source.ts";
import type { PackageSyntax } from "../tree/syntax.ts";
import { levelsOf } from "./indents.ts";
import { linesOf } from "./pieces.ts";
import { withSpaces } from "./spaces.ts";

export type Formatted =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Formats a source: two spaces per level, normalized spacing, no repeated blank lines. Keeps line
 * breaks and comments. If the result would parse to another tree, returns the source unchanged. Returns
 * the problems of a source that does not parse.
 */
export function format(source: Source): Formatted {
  const plain = plainSource(source);
  const before = parse(plain);
  if (!before.ok) return { ok: false, problems: before.problems };
  const text = inStyle(plain.text);
  if (text === plain.text) return { ok: true, text };
  const after = parse({ path: plain.path, text });
  const isSame = after.ok && meaningOf(after.product) === meaningOf(before.product);
  return { ok: true, text: isSame ? text : plain.text };
}

function inStyle(text: string): string {
  const lines = linesOf(text);
  const levels = levelsOf(lines);
  return lines
    .map(({ pieces, apart }, at) => {
      return `${apart ? "\n" : ""}${"  ".repeat(levels[at] ?? 0)}${withSpaces(pieces)}\n`;
    })
    .join("");
}

/** Returns the tree without its places. */
function meaningOf(syntax: PackageSyntax): string {
  return JSON.stringify(syntax, (key, value: unknown) => {
    if (key === "region") return undefined;
    return typeof value === "bigint" ? `${value}n` : value;
  });
}
