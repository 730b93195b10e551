import { parse } from "../parse/parse.ts";
import type { Problem } from "../tree/problem.ts";
import type { Result } from "../tree/result.ts";
import { normalizeSource, type Source } from "../tree/source.ts";
import type { PackageSyntax } from "../tree/syntax.ts";
import { computeIndentLevels } from "./indents.ts";
import { joinTokens } from "./spaces.ts";
import { tokenizeLines } from "./tokens.ts";

export type FormatResult = Result<string, readonly Problem[]>;

/**
 * Formats a source with two spaces per indent level, normalized spacing and no repeated blank lines. Line breaks and
 * comments are kept. If the result would parse to a different tree, the source is returned unchanged. If the source
 * does not parse, its problems are returned.
 */
export function format(source: Source): FormatResult {
  const normalized = normalizeSource(source);
  const before = parse(normalized);
  if (!before.ok) return { ok: false, error: before.problems };
  const text = formatText(normalized.text);
  if (text === normalized.text) return { ok: true, value: text };
  const after = parse({ path: normalized.path, text });
  const isSame = after.ok && serializeTree(after.output) === serializeTree(before.output);
  return { ok: true, value: isSame ? text : normalized.text };
}

function formatText(text: string): string {
  const lines = tokenizeLines(text);
  const levels = computeIndentLevels(lines);
  return lines
    .map(({ tokens, hasBlankLineAbove }, index) => {
      return `${hasBlankLineAbove ? "\n" : ""}${"  ".repeat(levels[index] ?? 0)}${joinTokens(tokens)}\n`;
    })
    .join("");
}

/** Serializes a syntax tree without its source regions, so that two trees can be compared. */
function serializeTree(syntax: PackageSyntax): string {
  return JSON.stringify(syntax, (key, value: unknown) => {
    if (key === "region") return undefined;
    return typeof value === "bigint" ? `${value}n` : value;
  });
}
