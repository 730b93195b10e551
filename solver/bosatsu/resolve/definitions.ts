import type { Region } from "../tree/source.ts";
import type { Name, PackageSyntax, Statement } from "../tree/syntax.ts";
import { getPatternNames } from "./pattern-names.ts";
import type { Definitions, ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";

type DefinedName = { readonly name: string; readonly region: Region };

/**
 * Collects the positions of all names that a package defines. If a type or constructor is defined twice, the first
 * definition is used.
 */
export function collectDefinitions({ statements }: PackageSyntax): Definitions {
  const values = new Map<string, Region[]>();
  const types = new Map<string, Region>();
  const constructors = new Map<string, Region>();
  for (const statement of statements) {
    for (const name of getValueNames(statement)) {
      values.set(name, [...(values.get(name) ?? []), statement.region]);
    }
    for (const { text } of getTypeNames(statement)) keepFirst(types, text, statement.region);
    for (const { text } of getConstructorNames(statement)) {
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
  reportDuplicate(scope, "type", collectDefinedNames(statements, getTypeNames));
  const firstDeclarations = statements.filter((it) =>
    getTypeNames(it).every(({ text }) => scope.defined.types.get(text) === it.region),
  );
  reportDuplicate(
    scope,
    "constructor",
    collectDefinedNames(firstDeclarations, getConstructorNames),
  );
  reportDuplicate(scope, "external", collectDefinedNames(externals, getValueNames));
  for (const statement of statements) {
    for (const { fields } of getVariants(statement)) {
      const named = fields.map(({ name, region }) => ({ name: name.text, region }));
      reportDuplicate(scope, "field", named);
    }
  }
  const names = new Set(collectDefinedNames(externals, getValueNames).map(({ name }) => name));
  const others = statements.filter(({ tag }) => tag !== "external-value");
  for (const { name, region } of collectDefinedNames(others, getValueNames)) {
    if (names.has(name)) report(scope, region, { code: "ExtDefShadow", name });
  }
}

function collectDefinedNames(
  statements: readonly Statement[],
  names: (statement: Statement) => Iterable<Name | string>,
): readonly DefinedName[] {
  return statements.flatMap((statement) =>
    [...names(statement)].map((name) => ({
      name: typeof name === "string" ? name : name.text,
      region: statement.region,
    })),
  );
}

function reportDuplicate(
  scope: ResolverScope,
  declarationKind: "type" | "constructor" | "external" | "field",
  defined: readonly DefinedName[],
): void {
  const first = new Map<string, Region>();
  for (const { name, region } of defined) {
    const firstRegion = first.get(name);
    if (firstRegion === undefined) first.set(name, region);
    else
      report(scope, firstRegion, {
        code: "Duplication",
        bindingKind: declarationKind,
        name,
        duplicateRegion: region,
      });
  }
}

/** Returns the values that a statement defines. */
export function getValueNames(statement: Statement): Iterable<string> {
  switch (statement.tag) {
    case "binding":
      return getPatternNames(statement.pattern);
    case "def":
      return [statement.def.name.text];
    case "external-value":
      return [statement.name.text];
    default:
      return [];
  }
}

function getTypeNames(statement: Statement): readonly Name[] {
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

function getConstructorNames(statement: Statement): readonly Name[] {
  return getVariants(statement).map(({ name }) => name);
}

function getVariants(statement: Statement) {
  if (statement.tag === "struct") return [statement];
  return statement.tag === "enum" ? statement.variants : [];
}
