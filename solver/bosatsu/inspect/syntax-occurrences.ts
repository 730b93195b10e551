import type { CorePattern, Expr } from "../tree/core.ts";
import { getVariants } from "../tree/core.ts";
import { listExpressions } from "../tree/expr-children.ts";
import type { Region } from "../tree/source.ts";
import type { Expression, Pattern } from "../tree/syntax.ts";
import { walkSyntax } from "../tree/syntax-parts.ts";
import type { Type } from "../tree/type.ts";
import type { InspectedFile } from "./definitions.ts";
import { findConstructorByName, findConstructorByRef, findNameRegion } from "./definitions.ts";
import type { Occurrence } from "./occurrence.ts";
import {
  createConstructorOccurrence,
  createFieldOccurrence,
  createGlobalOccurrence,
} from "./occurrence.ts";

/**
 * Yields the occurrences whose positions only the syntax tree records: names in imports, exports and declarations,
 * fields, and constructors in patterns.
 */
export function* findSyntaxOccurrences(inspected: InspectedFile): Iterable<Occurrence> {
  yield* findInImports(inspected);
  yield* findInExports(inspected);
  yield* findInDeclarations(inspected);
  const getTypeAt = createTypeLookup(inspected);
  for (const { tag, node } of walkSyntax(inspected.file.syntax.statements)) {
    if (tag === "pattern" && node.tag === "constructor")
      yield* findInConstruction(inspected, node, getTypeAt);
    if (tag === "expression" && node.tag === "record")
      yield* findInConstruction(inspected, node, getTypeAt);
  }
}

function* findInImports(inspected: InspectedFile): Iterable<Occurrence> {
  for (const { package: owner, name, upper, region } of inspected.file.checked.resolved.imports) {
    if (upper) {
      const target = findConstructorByRef(inspected, { package: owner, name });
      if (target !== undefined) yield createConstructorOccurrence(inspected, target, { region });
      continue;
    }
    const exports = inspected.packages.get(owner)?.resolved.exports ?? [];
    const target = exports.find((it) => it.tag === "value" && it.name === name);
    if (target?.tag !== "value") continue;
    yield createGlobalOccurrence(
      inspected,
      { package: owner, name: target.global, written: name },
      { region },
    );
  }
}

function* findInExports(inspected: InspectedFile): Iterable<Occurrence> {
  const { name: owner, exports } = inspected.file.checked.resolved;
  for (const it of exports) {
    if (it.tag !== "value") continue;
    const { global, name, region } = it;
    yield createGlobalOccurrence(
      inspected,
      { package: owner, name: global, written: name },
      { region },
    );
  }
}

/** Yields constructors and their fields, where they are declared. */
function* findInDeclarations(inspected: InspectedFile): Iterable<Occurrence> {
  const { checked } = inspected.file;
  for (const kindedType of checked.types.values()) {
    for (const variant of getVariants(kindedType.declaration)) {
      const region = findNameRegion(inspected.text, variant.region, variant.name);
      yield createConstructorOccurrence(inspected, { kindedType, variant }, { region });
      for (const field of variant.fields) {
        const name = findNameRegion(inspected.text, field.region, field.name);
        yield createFieldOccurrence(inspected, { kindedType, variant }, field, { region: name });
      }
    }
  }
}

type TypeLookup = (region: Region) => Type | undefined;

type ConstructionNode =
  | Extract<Pattern, { readonly tag: "constructor" }>
  | Extract<Expression, { readonly tag: "record" }>;

/** Yields the field names of a record or a constructor pattern, and the pattern's constructor. */
function* findInConstruction(
  inspected: InspectedFile,
  node: ConstructionNode,
  getTypeAt: TypeLookup,
): Iterable<Occurrence> {
  const { text, region } = node.constructor;
  const target = findConstructorByName(inspected, text);
  if (target === undefined) return;
  if (node.tag === "constructor")
    yield createConstructorOccurrence(inspected, target, {
      region,
      typeAtUse: getTypeAt(node.region),
    });
  const args = node.tag === "record" ? node : node.args;
  for (const fieldSyntax of "fields" in args ? args.fields : []) {
    const field = target.variant.fields.find(({ name }) => name === fieldSyntax.name.text);
    const typeAtUse = getTypeAt(
      ("value" in fieldSyntax ? fieldSyntax.value : fieldSyntax.pattern).region,
    );
    if (field !== undefined)
      yield createFieldOccurrence(inspected, target, field, {
        region: fieldSyntax.name.region,
        typeAtUse,
      });
  }
}

/** Returns a lookup of the type of the outermost expression or pattern with a given region. */
function createTypeLookup({ file: { checked } }: InspectedFile): TypeLookup {
  const types = new Map<string, Type>();
  const recordType = (node: Expr | CorePattern, type: Type | undefined): void => {
    const key = toRegionKey(node.region);
    if (type !== undefined && !types.has(key)) types.set(key, type);
  };
  for (const value of checked.resolved.values) {
    if (value.tag === "external") continue;
    for (const expr of listExpressions(value.value)) recordType(expr, checked.exprTypes.get(expr));
  }
  for (const [pattern, type] of checked.patternTypes) recordType(pattern, type);
  return (region) => types.get(toRegionKey(region));
}

function toRegionKey({ start, end }: Region): string {
  return `${start}:${end}`;
}
