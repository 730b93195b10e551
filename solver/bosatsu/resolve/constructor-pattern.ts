import type { ConstructorDeclaration, CorePattern } from "../tree/core.ts";
import type { Pattern, PatternArguments } from "../tree/syntax.ts";
import { lookUpConstructor } from "./lookup.ts";
import type { ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";

type ConstructorPattern = Extract<Pattern, { readonly tag: "constructor" }>;
type Positional = Extract<PatternArguments, { readonly style: "positional" }>;
type RecordArguments = Extract<PatternArguments, { readonly style: "record" }>;

/**
 * Resolves a constructor pattern and puts its arguments in field order. If the constructor is unknown, returns a
 * wildcard pattern.
 */
export function resolveConstructorPattern(
  scope: ResolverScope,
  pattern: ConstructorPattern,
  resolveInner: (pattern: Pattern) => CorePattern,
): CorePattern {
  const { region, args } = pattern;
  const entry = lookUpConstructor(scope, pattern.constructor.text, pattern.constructor.region);
  if (entry === undefined) {
    for (const part of getArgumentPatterns(args)) resolveInner(part);
    return { tag: "wildcard", region };
  }
  const { variant } = entry;
  const resolved =
    args.style === "positional"
      ? resolvePositionalArguments({ scope, pattern, variant }, args, resolveInner)
      : resolveRecordArguments({ scope, pattern, variant }, args, resolveInner);
  const { package: owner, name } = variant;
  return { tag: "constructor", ref: { package: owner, name }, args: resolved, region };
}

function getArgumentPatterns(args: PatternArguments): readonly Pattern[] {
  return args.style === "positional" ? args.items : args.fields.map(({ pattern }) => pattern);
}

type PatternSite = {
  readonly scope: ResolverScope;
  readonly pattern: ConstructorPattern;
  readonly variant: ConstructorDeclaration;
};

function resolvePositionalArguments(
  { scope, pattern, variant }: PatternSite,
  args: Positional,
  resolveInner: (pattern: Pattern) => CorePattern,
): readonly CorePattern[] {
  const expected = variant.fields.length;
  const actual = args.items.length;
  if (actual > expected || (actual < expected && !args.rest)) {
    const problem = { constructor: variant.name, expected, actual } as const;
    report(scope, pattern.region, { code: "InvalidArgCount", ...problem });
  }
  const supplied = args.items.map(resolveInner);
  const { region } = pattern;
  return variant.fields.map((_, index) => supplied[index] ?? { tag: "wildcard", region });
}

function resolveRecordArguments(
  { scope, pattern, variant }: PatternSite,
  args: RecordArguments,
  resolveInner: (pattern: Pattern) => CorePattern,
): readonly CorePattern[] {
  const supplied = new Map<string, CorePattern>();
  const names = variant.fields.map(({ name }) => name);
  for (const { name, pattern: part } of args.fields) {
    const subject = { constructor: variant.name, field: name.text };
    if (!names.includes(name.text)) {
      const suggestions = findSimilarNames(name.text, names);
      report(scope, name.region, { code: "UnexpectedField", ...subject, suggestions });
    } else if (supplied.has(name.text)) {
      report(scope, name.region, { code: "PatternDuplicateField", ...subject });
    }
    supplied.set(name.text, resolveInner(part));
  }
  const missing = names.filter((name) => !supplied.has(name));
  const misspelt = args.fields.some(({ name }) => !names.includes(name.text));
  if (missing.length > 0 && !args.rest && !misspelt) {
    const subject = { constructor: variant.name, fields: missing, usedIn: "pattern" } as const;
    report(scope, pattern.region, { code: "MissingArg", ...subject });
  }
  const { region } = pattern;
  return names.map((name) => supplied.get(name) ?? { tag: "wildcard", region });
}
