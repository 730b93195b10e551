import type { CoreListItem, CorePattern, CoreStringPart } from "../tree/core.ts";
import {
  constructorPattern,
  intLiteral,
  isSameRandomType,
  type RandomSource,
  type RandomType,
  region,
  type ScopedVariable,
  text,
  variable,
  wildcard,
} from "./random-core.testing.ts";

// Generates random well-typed patterns for the evaluator's property tests.

/** A pattern with the names that it binds. */
export type GeneratedPattern = {
  readonly pattern: CorePattern;
  readonly variables: readonly ScopedVariable[];
};

export function randomPattern(
  random: RandomSource,
  type: RandomType,
  depth: number,
): GeneratedPattern {
  const choice = random.nextInt(depth === 0 ? 2 : 8);
  if (choice === 0) return { pattern: wildcard, variables: [] };
  if (choice === 1) return bindPattern(random, type);
  if (choice === 2) {
    const inner = randomPattern(random, type, depth - 1);
    const local = random.newLocal();
    const pattern: CorePattern = { tag: "as", pattern: inner.pattern, local, region };
    return { pattern, variables: [...inner.variables, variable(local, type)] };
  }
  const isUnion = choice === 3 || (choice === 4 && type.tag === "pair");
  return isUnion ? randomUnion(random, type, depth) : randomStructuralPattern(random, type, depth);
}

function bindPattern(random: RandomSource, type: RandomType): GeneratedPattern {
  const local = random.newLocal();
  return { pattern: { tag: "bind", local, region }, variables: [variable(local, type)] };
}

/** Generates a union whose alternatives bind no names or, for a pair, bind one name in either position. */
function randomUnion(random: RandomSource, type: RandomType, depth: number): GeneratedPattern {
  if (type.tag === "pair" && isSameRandomType(type.left, type.right)) {
    const binding = bindPattern(random, type.left);
    const alternativePatterns = [
      [binding.pattern, wildcard],
      [wildcard, binding.pattern],
    ].map((args) => constructorPattern("Tuple2", ...args));
    return {
      pattern: { tag: "union", alternatives: alternativePatterns, region },
      variables: binding.variables,
    };
  }
  const alternatives = Array.from({ length: 2 }, () =>
    withoutNames(randomPattern(random, type, depth - 1).pattern),
  );
  return { pattern: { tag: "union", alternatives, region }, variables: [] };
}

function randomStructuralPattern(
  random: RandomSource,
  type: RandomType,
  depth: number,
): GeneratedPattern {
  switch (type.tag) {
    case "int":
      return { pattern: intLiteral(random), variables: [] };
    case "bool":
      return { pattern: constructorPattern(random.pick(["False", "True"])), variables: [] };
    case "comparison":
      return { pattern: constructorPattern(random.pick(["LT", "EQ", "GT"])), variables: [] };
    case "text":
      return textPattern(random);
    case "list":
      return listPattern(random, type, depth);
    case "option": {
      if (random.nextInt(3) === 0) return { pattern: constructorPattern("None"), variables: [] };
      const { pattern, variables } = randomPattern(random, type.item, depth - 1);
      return { pattern: constructorPattern("Some", pattern), variables };
    }
    case "pair": {
      const [left, right] = [
        randomPattern(random, type.left, depth - 1),
        randomPattern(random, type.right, depth - 1),
      ];
      return {
        pattern: constructorPattern("Tuple2", left.pattern, right.pattern),
        variables: [...left.variables, ...right.variables],
      };
    }
    case "fn":
      return bindPattern(random, type);
  }
}

function listPattern(
  random: RandomSource,
  list: RandomType & { readonly tag: "list" | "option" },
  depth: number,
): GeneratedPattern {
  const items: CoreListItem[] = [];
  const variables: ScopedVariable[] = [];
  for (let count = random.nextInt(6); count > 0; count -= 1) {
    const last = items.at(-1);
    if (last?.tag !== "glob" && !wouldMakeGlobsAdjacent(items) && random.nextInt(2) === 0) {
      const local = random.nextInt(2) === 0 ? random.newLocal() : undefined;
      items.push({ tag: "glob", local, region });
      if (local !== undefined) variables.push(variable(local, list));
    } else {
      const generated = randomPattern(random, list.item, depth - 1);
      items.push({ tag: "item", pattern: generated.pattern });
      variables.push(...generated.variables);
    }
  }
  return { pattern: { tag: "list", items, region }, variables };
}

function textPattern(random: RandomSource): GeneratedPattern {
  const parts: CoreStringPart[] = [];
  const variables: ScopedVariable[] = [];
  for (let count = random.nextInt(5); count > 0; count -= 1) {
    const isAfterGlob = parts.at(-1)?.tag === "glob";
    const tag = isAfterGlob ? "text" : random.pick(["text", "glob", "char"] as const);
    if (tag === "text") {
      parts.push({ tag, text: random.pick(["a", "b", "👋", "ab"]) });
    } else {
      const local = random.nextInt(2) === 0 ? random.newLocal() : undefined;
      parts.push({ tag, local, region });
      if (local !== undefined) variables.push(variable(local, text));
    }
  }
  return { pattern: { tag: "string", parts, region }, variables };
}
/**
 * Returns whether only `_` items follow the last glob (such as `*xs`). A further glob would then count as adjacent to
 * it.
 */
function wouldMakeGlobsAdjacent(items: readonly CoreListItem[]): boolean {
  const globIndex = items.findLastIndex(({ tag }) => tag === "glob");
  const between = items.slice(globIndex + 1);
  const isAny = (item: CoreListItem) => item.tag === "item" && item.pattern.tag === "wildcard";
  return globIndex !== -1 && between.every(isAny);
}

function withoutNames(pattern: CorePattern): CorePattern {
  switch (pattern.tag) {
    case "bind":
      return wildcard;
    case "as":
    case "annotated":
      return withoutNames(pattern.pattern);
    case "constructor":
      return { ...pattern, args: pattern.args.map(withoutNames) };
    case "union":
      return { ...pattern, alternatives: pattern.alternatives.map(withoutNames) };
    case "list": {
      const items = pattern.items.map(
        (item): CoreListItem =>
          item.tag === "glob"
            ? { ...item, local: undefined }
            : { ...item, pattern: withoutNames(item.pattern) },
      );
      return { ...pattern, items };
    }
    case "string": {
      const parts = pattern.parts.map((part) =>
        part.tag === "text" ? part : { ...part, local: undefined },
      );
      return { ...pattern, parts };
    }
    default:
      return pattern;
  }
}
