import type { Region } from "../tree/source.ts";
import type { Name, PackageSyntax, Statement } from "../tree/syntax.ts";
import { patternNames } from "./pattern-names.ts";
import type { Definitions, ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";

type Defined = { readonly name: string; readonly region: Region };

/**
 * Collects the positions of all names that a package defines. Of duplicate types and constructors, the
 * first counts.
 */
export function collectDefinitions({ statements }: PackageSyntax): Definitions {
  const values = new Map<string, Region[]>();
  const types = new Map<string, Region>();
  const constructors = new Map<string, Region>();
  for (const statement of statements) {
    for (const name of valueNames(statement)) {
      values.set(name, [...(values.get(name) ?? []), statement.region]);
    }
    for (const { text } of typeNames(statement)) keepFirst(types, text, statement.region);
    for (const { text } of constructorNames(statement)) {
      keepFirst(constructors, text, statement.region);
    }
  }
  return { statements, values, types, constructors };
}

function keepFirst(map: Map<string, Region>, name: string, region: Region): void {
  if (!map.has(name)) map.set(name, region);
}

/** Reports types, constructors, fields and externals that are defined twice. */
export function reportDuplications(scope: ResolverScope, { statements }: PackageSyntax): void {
  const externals = statements.filter(({ tag }) => tag === "external-value");
  reportDuplicate(scope, "type", within(statements, typeNames));
  const first = statements.filter((it) =>
    typeNames(it).every(({ text }) => scope.defined.types.get(text) === it.region),
  );
  reportDuplicate(scope, "constructor", within(first, constructorNames));
  reportDuplicate(scope, "external", within(externals, valueNames));
  for (const statement of statements) {
    for (const { fields } of getVariants(statement)) {
      const named = fields.map(({ name, region }) => ({ name: name.text, region }));
      reportDuplicate(scope, "field", named);
    }
  }
  const names = new Set(within(externals, valueNames).map(({ name }) => name));
  const others = statements.filter(({ tag }) => tag !== "external-value");
  for (const { name, region } of within(others, valueNames)) {
    if (names.has(name)) report(scope, region, { code: "ExtDefShadow", name });
  }
}

function within(
  statements: readonly Statement[],
  names: (statement: Statement) => Iterable<Name | string>,
): readonly Defined[] {
  return statements.flatMap((statement) =>
    [...names(statement)].map((name) => ({
      name: typeof name === "string" ? name : name.text,
      region: statement.region,
    })),
  );
}

function reportDuplicate(
  scope: ResolverScope,
  what: "type" | "constructor" | "external" | "field",
  defined: readonly Defined[],
): void {
  const first = new Map<string, Region>();
  for (const { name, region } of defined) {
    const before = first.get(name);
    if (before === undefined) first.set(name, region);
    else report(scope, before, { code: "Duplication", what, name, again: region });
  }
}

/** Returns the values that a statement defines. */
export function valueNames(statement: Statement): Iterable<string> {
  switch (statement.tag) {
    case "binding":
      return patternNames(statement.pattern);
    case "def":
      return [statement.def.name.text];
    case "external-value":
      return [statement.name.text];
    default:
      return [];
  }
}

function typeNames(statement: Statement): readonly Name[] {
  switch (statement.tag) {
    case "struct":
    case "enum":
    case "alias":
    case "external-struct":
      return [statement.name];
    default:
      return [];
  }
}

function constructorNames(statement: Statement): readonly Name[] {
  return getVariants(statement).map(({ name }) => name);
}

function getVariants(statement: Statement) {
  if (statement.tag === "struct") return [statement];
  return statement.tag === "enum" ? statement.variants : [];
}
