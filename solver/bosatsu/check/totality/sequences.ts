import type { CaseKey, PatternRow, PatternSpace, SpaceFactory } from "./space.ts";
import { characterKey, consKey, emptyListKey, emptyStringKey, literalKey } from "./space.ts";

/**
 * A pattern space (the set of values that a pattern matches), split by constructor. `byKey` holds, for each
 * constructor that the pattern mentions, the vectors of field patterns that it matches. `matchesOthers` says whether
 * it also matches all other constructors.
 *
 * A sequence with globs is split like a regular expression by its derivatives (Brzozowski, "Derivatives of regular
 * expressions", JACM 1964): after a glob, the next item is either consumed by the glob or starts the rest. Only
 * suffixes of the pattern arise, so there are finitely many.
 */
export type ConstructorSplit = {
  readonly byKey: ReadonlyMap<string, ConstructorCase>;
  readonly matchesOthers: boolean;
};

type ConstructorCase = {
  readonly key: CaseKey;
  readonly fieldVectors: readonly (readonly PatternSpace[])[];
};

/**
 * Splits a space by constructor. With `splitStrings`, strings are split into characters; otherwise each string is one
 * case.
 */
export function splitByConstructor(
  spaces: SpaceFactory,
  space: PatternSpace,
  splitStrings: boolean,
): ConstructorSplit {
  switch (space.tag) {
    case "any":
      return { byKey: new Map(), matchesOthers: true };
    case "case":
      return createSingleCase(space.key, space.args);
    case "text":
      return splitText(spaces, space.text, splitStrings);
    case "union":
      return mergeSplits(
        space.alternatives.map((it) => splitByConstructor(spaces, it, splitStrings)),
      );
    case "glob":
      return splitGlob(spaces, space, splitStrings);
  }
}

function createSingleCase(key: CaseKey, parts: readonly PatternSpace[]): ConstructorSplit {
  return { byKey: new Map([[key.text, { key, fieldVectors: [parts] }]]), matchesOthers: false };
}

function splitText(spaces: SpaceFactory, text: string, splitStrings: boolean): ConstructorSplit {
  if (!splitStrings) return createSingleCase(literalKey({ tag: "string", value: text }), []);
  const [value] = text;
  if (value === undefined) return createSingleCase(emptyStringKey, []);
  const character = spaces.create.case(literalKey({ tag: "char", value }), []);
  return createSingleCase(characterKey, [character, spaces.create.text(text.slice(value.length))]);
}

function splitGlob(
  spaces: SpaceFactory,
  glob: Extract<PatternSpace, { readonly tag: "glob" }>,
  splitStrings: boolean,
): ConstructorSplit {
  const consumeItem = createSingleCase(isStringGlob(glob) ? characterKey : consKey, [
    spaces.any,
    glob,
  ]);
  return mergeSplits([splitByConstructor(spaces, glob.tail, splitStrings), consumeItem]);
}

function mergeSplits(splits: readonly ConstructorSplit[]): ConstructorSplit {
  const byCase = new Map<
    string,
    { readonly key: CaseKey; readonly fieldVectors: (readonly PatternSpace[])[] }
  >();
  for (const cases of splits) {
    for (const [text, { key, fieldVectors }] of cases.byKey) {
      const existing = byCase.get(text);
      if (existing === undefined) byCase.set(text, { key, fieldVectors: [...fieldVectors] });
      else for (const part of fieldVectors) existing.fieldVectors.push(part);
    }
  }
  return { byKey: byCase, matchesOthers: splits.some(({ matchesOthers }) => matchesOthers) };
}

/**
 * Returns whether a glob belongs to a string pattern rather than a list pattern. A glob is always followed by a fixed
 * item or by text, which shows which it is.
 */
function isStringGlob(glob: Extract<PatternSpace, { readonly tag: "glob" }>): boolean {
  const { tail } = glob;
  if (tail.tag === "text") return true;
  return tail.tag === "case" && tail.key.text === characterKey.text;
}

/**
 * Returns whether a column's patterns take strings apart. The empty string counts, since its complement
 * is best shown as a string with a first character.
 */
export function destructuresAnyString(column: Iterable<PatternSpace>): boolean {
  for (const space of column) {
    const isDestructured =
      space.tag === "union" ? destructuresAnyString(space.alternatives) : destructuresString(space);
    if (isDestructured) return true;
  }
  return false;
}

function destructuresString(space: PatternSpace): boolean {
  if (space.tag === "text") return space.text === "";
  if (space.tag === "case") return space.key.text === characterKey.text;
  return space.tag === "glob" && isStringGlob(space);
}

/** Returns the empty and the non-empty case of a list or string, if `key` is one of them. */
export function getSequenceCases(key: CaseKey): readonly CaseKey[] | undefined {
  if (key.text === emptyStringKey.text || key.text === characterKey.text) {
    return [emptyStringKey, characterKey];
  }
  if (key.text === emptyListKey.text || key.text === consKey.text) return [emptyListKey, consKey];
  return undefined;
}

/** Returns whether a case constructs a list or a string. */
export function isSequenceCase(key: CaseKey): boolean {
  return getSequenceCases(key) !== undefined;
}

/** Prepends columns to a row. */
export function prependColumns(
  spaces: SpaceFactory,
  parts: readonly PatternSpace[],
  rest: PatternRow,
): PatternRow {
  return parts.reduceRight((row, part) => spaces.create.row(part, row), rest);
}
