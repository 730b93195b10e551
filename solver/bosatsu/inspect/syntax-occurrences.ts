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
import { constructorUse, fieldUse, globalUse } from "./occurrence.ts";

/**
 * Yields the occurrences that the core tree cannot locate: the header, declarations, fields, and
 * constructors in patterns.
 */
export function* syntaxOccurrences(focus: InspectedFile): Iterable<Occurrence> {
  yield* imported(focus);
  yield* exported(focus);
  yield* declared(focus);
  const typeAt = typesByRegion(focus);
  for (const { tag, node } of walkSyntax(focus.file.syntax.statements)) {
    if (tag === "pattern" && node.tag === "constructor") yield* constructed(focus, node, typeAt);
    if (tag === "expression" && node.tag === "record") yield* constructed(focus, node, typeAt);
  }
}

function* imported(focus: InspectedFile): Iterable<Occurrence> {
  for (const { package: owner, name, upper, region } of focus.file.checked.resolved.imports) {
    if (upper) {
      const found = findConstructorByRef(focus, { package: owner, name });
      if (found !== undefined) yield constructorUse(focus, found, { region });
      continue;
    }
    const exports = focus.packages.get(owner)?.resolved.exports ?? [];
    const found = exports.find((it) => it.tag === "value" && it.name === name);
    if (found?.tag !== "value") continue;
    yield globalUse(focus, { package: owner, name: found.global, written: name }, { region });
  }
}

function* exported(focus: InspectedFile): Iterable<Occurrence> {
  const { name: owner, exports } = focus.file.checked.resolved;
  for (const it of exports) {
    if (it.tag !== "value") continue;
    const { global, name, region } = it;
    yield globalUse(focus, { package: owner, name: global, written: name }, { region });
  }
}

/** Yields constructors and their fields, where they are declared. */
function* declared(focus: InspectedFile): Iterable<Occurrence> {
  const { checked } = focus.file;
  for (const kinded of checked.types.values()) {
    for (const variant of getVariants(kinded.declaration)) {
      const region = findNameRegion(focus.text, variant.region, variant.name);
      yield constructorUse(focus, { kinded, variant }, { region });
      for (const field of variant.fields) {
        const name = findNameRegion(focus.text, field.region, field.name);
        yield fieldUse(focus, { kinded, variant }, field, { region: name });
      }
    }
  }
}

type TypeAt = (region: Region) => Type | undefined;

type Constructed =
  | Extract<Pattern, { readonly tag: "constructor" }>
  | Extract<Expression, { readonly tag: "record" }>;

/** Yields the field names of a record or a constructor pattern, and the pattern's constructor. */
function* constructed(
  focus: InspectedFile,
  node: Constructed,
  typeAt: TypeAt,
): Iterable<Occurrence> {
  const { text, region } = node.constructor;
  const found = findConstructorByName(focus, text);
  if (found === undefined) return;
  if (node.tag === "constructor")
    yield constructorUse(focus, found, { region, here: typeAt(node.region) });
  const args = node.tag === "record" ? node : node.args;
  for (const writtenField of "fields" in args ? args.fields : []) {
    const field = found.variant.fields.find(({ name }) => name === writtenField.name.text);
    const here = typeAt(
      ("value" in writtenField ? writtenField.value : writtenField.pattern).region,
    );
    if (field !== undefined)
      yield fieldUse(focus, found, field, { region: writtenField.name.region, here });
  }
}

/** Returns a lookup of the type of the outermost expression or pattern with a given region. */
function typesByRegion({ file: { checked } }: InspectedFile): TypeAt {
  const types = new Map<string, Type>();
  const note = (node: Expr | CorePattern, type: Type | undefined): void => {
    const key = toRegionKey(node.region);
    if (type !== undefined && !types.has(key)) types.set(key, type);
  };
  for (const value of checked.resolved.values) {
    if (value.tag === "external") continue;
    for (const expr of listExpressions(value.value)) note(expr, checked.exprTypes.get(expr));
  }
  for (const [pattern, type] of checked.patternTypes) note(pattern, type);
  return (region) => types.get(toRegionKey(region));
}

function toRegionKey({ start, end }: Region): string {
  return `${start}:${end}`;
}
