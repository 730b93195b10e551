// Finds the generated ids that no foreign key declares: in JSON, in text, in a plain column or in a return value. A run
// with shifted sequences shows where they are, and each of its facts is a pattern for those of other runs.

import type { IdNamer } from "../database/generated-ids.ts";
import { findSequence, type ShiftedSequence } from "../database/shifted-ids.ts";
import type { RowFact } from "./facts.ts";

/** For each number in a fact: its digits, or the sequence that gave it. */
type Pattern = readonly (string | ShiftedSequence)[];

/** The key is a fact's text without its numbers. */
export type IdPatterns = ReadonlyMap<string, readonly Pattern[]>;

export const newIdMarker = "(new id)";

const numberPattern = /\d+/g;

export function findIdPatterns(
  shiftedFacts: readonly RowFact[],
  sequences: readonly ShiftedSequence[],
): IdPatterns {
  const patterns = new Map<string, Pattern[]>();
  for (const { text } of shiftedFacts) {
    const pattern = listNumbers(text).map(
      (digits) => findSequence(sequences, BigInt(digits)) ?? digits,
    );
    if (pattern.every((part) => typeof part === "string")) continue;
    const key = toPatternKey(text);
    patterns.set(key, [...(patterns.get(key) ?? []), pattern]);
  }
  return patterns;
}

/** Moves the ids in a fact from its text to its list of ids, if it fits a pattern. */
export function nameEmbeddedIds(fact: RowFact, patterns: IdPatterns, nameId: IdNamer): RowFact {
  if (patterns.size === 0) return fact;
  const numbers = listNumbers(fact.text);
  const toName = (part: Pattern[number], index: number) => {
    if (typeof part === "string") return undefined;
    const value = BigInt(numbers[index] ?? 0);
    return value > part.original ? nameId(part.column, String(value)) : undefined;
  };
  const names = patterns
    .get(toPatternKey(fact.text))
    ?.find((pattern) =>
      pattern.every((part, index) => part === numbers[index] || toName(part, index)),
    )
    ?.map(toName);
  if (names === undefined) return fact;
  let position = 0;
  const text = fact.text.replace(numberPattern, (digits) =>
    names[position++] ? newIdMarker : digits,
  );
  const [, rows] = JSON.parse(text);
  return { ...fact, text, rows, ids: [...fact.ids, ...names.filter((name) => name !== undefined)] };
}

function listNumbers(text: string): readonly string[] {
  return text.match(numberPattern) ?? [];
}

function toPatternKey(text: string): string {
  return text.replace(numberPattern, "0");
}
