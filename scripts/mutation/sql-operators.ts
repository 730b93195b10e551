import type { Mutation } from "./mutation.ts";

/** SQL keywords and operators with their mutations. */
const sqlReplacements: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/ is distinct from /g, " is not distinct from "],
  [/ is not null\b/g, " is null"],
  [/ is null\b/g, " is not null"],
  [/\bnot exists\b/g, "exists"],
  [/(?<!not )\bexists \(/g, "not exists ("],
  [/ <> /g, " = "],
  [/ = /g, " <> "],
  [/ >= /g, " > "],
  [/ > /g, " >= "],
  [/ < /g, " <= "],
  [/\band\b/g, "or"],
  [/\bor\b/g, "and"],
  [/\b(?:left|full) join\b/g, "join"],
  [/\bmin\(/g, "max("],
  [/\bmax\(/g, "min("],
  [/\bsum\(/g, "max("],
  [/ desc\b/g, ""],
  [/\bdistinct on \([^)]*\)/g, ""],
  [/(?<=[(, ])-(?=[a-z])/g, ""],
];

/**
 * Returns the SQL mutations of a template literal (given with its backticks), or undefined if it is not
 * SQL. Placeholders and comments are not mutated.
 */
export function mutateSql(literal: string): readonly Mutation[] | undefined {
  if (!/^`\s*(?:select|with|coalesce|set local)\b/.test(literal)) return undefined;
  const excludedRanges = [...literal.matchAll(/\$\{[^}]*\}|--.*/g)].map(({ 0: text, index }) => ({
    from: index,
    to: index + text.length,
  }));
  return sqlReplacements.flatMap(([pattern, replacement]) =>
    [...literal.matchAll(pattern)]
      .filter(({ index }) => !excludedRanges.some(({ from, to }) => index >= from && index < to))
      .map(({ 0: match, index }) => ({
        before: match.trim(),
        after: replacement.trim(),
        text: literal.slice(0, index) + replacement + literal.slice(index + match.length),
        offset: index,
      })),
  );
}
