import type { CaseKey, PatternRow, PatternSpace, SpaceFactory } from "./space.ts";
import { characterKey, consKey, emptyListKey, emptyStringKey, literalKey } from "./space.ts";

/**
 * A space split by constructor: for each case, the vectors of fields that it matches (none for a case that it does not
 * mention), and whether it matches all other cases.
 *
 * A sequence with globs is split like a regular expression by its derivatives (Brzozowski, "Derivatives of regular
 * expressions", JACM 1964): after a glob, the next item is either consumed by the glob or starts the rest. Only
 * suffixes of the pattern arise, so there are finitely many.
 */
export type Cases = {
  readonly made: ReadonlyMap<string, ConstructorCase>;
  readonly rest: boolean;
};

type ConstructorCase = {
  readonly key: CaseKey;
  readonly parts: readonly (readonly PatternSpace[])[];
};

/**
 * Splits a space by constructor. With `inside`, strings are split into characters; otherwise each
 * string is one case.
 */
export function splitByConstructor(
  spaces: SpaceFactory,
  space: PatternSpace,
  inside: boolean,
): Cases {
  switch (space.tag) {
    case "any":
      return { made: new Map(), rest: true };
    case "case":
      return single(space.key, space.args);
    case "text":
      return textCases(spaces, space.text, inside);
    case "union":
      return join(space.alternatives.map((it) => splitByConstructor(spaces, it, inside)));
    case "glob":
      return globCases(spaces, space, inside);
  }
}

function single(key: CaseKey, parts: readonly PatternSpace[]): Cases {
  return { made: new Map([[key.text, { key, parts: [parts] }]]), rest: false };
}

function textCases(spaces: SpaceFactory, text: string, inside: boolean): Cases {
  if (!inside) return single(literalKey({ tag: "string", value: text }), []);
  const [value] = text;
  if (value === undefined) return single(emptyStringKey, []);
  const character = spaces.make.case(literalKey({ tag: "char", value }), []);
  return single(characterKey, [character, spaces.make.text(text.slice(value.length))]);
}

function globCases(
  spaces: SpaceFactory,
  glob: Extract<PatternSpace, { readonly tag: "glob" }>,
  inside: boolean,
): Cases {
  const swallow = single(isStringGlob(glob) ? characterKey : consKey, [spaces.any, glob]);
  return join([splitByConstructor(spaces, glob.tail, inside), swallow]);
}

function join(all: readonly Cases[]): Cases {
  const byCase = new Map<
    string,
    { readonly key: CaseKey; readonly parts: (readonly PatternSpace[])[] }
  >();
  for (const cases of all) {
    for (const [text, { key, parts }] of cases.made) {
      const known = byCase.get(text);
      if (known === undefined) byCase.set(text, { key, parts: [...parts] });
      else for (const part of parts) known.parts.push(part);
    }
  }
  return { made: byCase, rest: all.some(({ rest }) => rest) };
}

/** Returns whether a glob is in a string pattern. A fixed item or a text always follows a glob. */
function isStringGlob(glob: Extract<PatternSpace, { readonly tag: "glob" }>): boolean {
  const { tail } = glob;
  if (tail.tag === "text") return true;
  return tail.tag === "case" && tail.key.text === characterKey.text;
}

/**
 * Returns whether a column's patterns take strings apart. The empty string counts, since its complement
 * is best shown as a string with a first character.
 */
export function looksInsideStrings(column: Iterable<PatternSpace>): boolean {
  for (const space of column) {
    const found = space.tag === "union" ? looksInsideStrings(space.alternatives) : isPartial(space);
    if (found) return true;
  }
  return false;
}

function isPartial(space: PatternSpace): boolean {
  if (space.tag === "text") return space.text === "";
  if (space.tag === "case") return space.key.text === characterKey.text;
  return space.tag === "glob" && isStringGlob(space);
}

/** Returns the empty and the non-empty case of a list or string, if `key` is one of them. */
export function sequenceCases(key: CaseKey): readonly CaseKey[] | undefined {
  if (key.text === emptyStringKey.text || key.text === characterKey.text) {
    return [emptyStringKey, characterKey];
  }
  if (key.text === emptyListKey.text || key.text === consKey.text) return [emptyListKey, consKey];
  return undefined;
}

/** Returns whether a case makes a list or a string. */
export function isSequenceCase(key: CaseKey): boolean {
  return sequenceCases(key) !== undefined;
}

/** Prepends columns to a row. */
export function prependColumns(
  spaces: SpaceFactory,
  parts: readonly PatternSpace[],
  rest: PatternRow,
): PatternRow {
  return parts.reduceRight((row, part) => spaces.make.row(part, row), rest);
}
