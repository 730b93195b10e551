import type {
  ListPatternItem,
  Name,
  Pattern,
  PatternArguments,
  StringPatternPart,
} from "../tree/syntax.ts";

/** Returns the names that a pattern binds, in order of first appearance. */
export function getPatternNames(pattern: Pattern): ReadonlySet<string> {
  const names = new Set<string>();
  filterNames(pattern, (name) => {
    names.add(name);
    return true;
  });
  return names;
}

/** Replaces every name in a pattern except `nameToKeep` with a wildcard. */
export function keepOnlyName(pattern: Pattern, nameToKeep: string): Pattern {
  return filterNames(pattern, (name) => name === nameToKeep);
}

/** Returns whether the syntax alone shows that the pattern matches every value. */
export function isSyntacticallyIrrefutable(pattern: Pattern): boolean {
  switch (pattern.tag) {
    case "wildcard":
    case "name":
      return true;
    case "as":
    case "annotated":
      return isSyntacticallyIrrefutable(pattern.pattern);
    case "union":
      return pattern.alternatives.some(isSyntacticallyIrrefutable);
    default:
      return false;
  }
}

type NameFilter = (name: string) => boolean;

/** Replaces each name that `shouldKeep` rejects with a wildcard. */
function filterNames(pattern: Pattern, shouldKeep: NameFilter): Pattern {
  const filterInner = (it: Pattern): Pattern => filterNames(it, shouldKeep);
  switch (pattern.tag) {
    case "wildcard":
    case "literal":
      return pattern;
    case "name":
      return shouldKeep(pattern.name) ? pattern : { tag: "wildcard", region: pattern.region };
    case "tuple":
      return { ...pattern, items: pattern.items.map(filterInner) };
    case "constructor":
      return { ...pattern, args: filterArguments(pattern.args, filterInner) };
    case "list":
      return {
        ...pattern,
        items: pattern.items.map((it) => filterItem(it, shouldKeep, filterInner)),
      };
    case "string":
      return { ...pattern, parts: pattern.parts.map((it) => filterPart(it, shouldKeep)) };
    case "as": {
      const inner = filterInner(pattern.pattern);
      return shouldKeep(pattern.name.text) ? { ...pattern, pattern: inner } : inner;
    }
    case "union":
      return { ...pattern, alternatives: pattern.alternatives.map(filterInner) };
    case "annotated":
      return { ...pattern, pattern: filterInner(pattern.pattern) };
  }
}

function filterArguments(
  args: PatternArguments,
  filterInner: (pattern: Pattern) => Pattern,
): PatternArguments {
  if (args.style === "positional") return { ...args, items: args.items.map(filterInner) };
  const fields = args.fields.map(({ name, pattern }) => ({ name, pattern: filterInner(pattern) }));
  return { ...args, fields };
}

function filterItem(
  item: ListPatternItem,
  shouldKeep: NameFilter,
  filterInner: (pattern: Pattern) => Pattern,
): ListPatternItem {
  if (item.tag === "item") return { tag: "item", pattern: filterInner(item.pattern) };
  return { ...item, name: filterName(item.name, shouldKeep) };
}

function filterPart(part: StringPatternPart, shouldKeep: NameFilter): StringPatternPart {
  return part.tag === "text" ? part : { ...part, name: filterName(part.name, shouldKeep) };
}

function filterName(name: Name | undefined, shouldKeep: NameFilter): Name | undefined {
  return name !== undefined && shouldKeep(name.text) ? name : undefined;
}
