import type {
  ConstructorDeclaration,
  DeclaredParameter,
  TopLevel,
  TypeDeclaration,
} from "../tree/core.ts";
import type { Statement, TypeParameter, Variant } from "../tree/syntax.ts";
import { findAvailableName } from "../tree/tidy-type.ts";
import { unitType } from "../tree/type.ts";
import type { ResolveContext } from "./context.ts";
import type { ResolvedField } from "./field.ts";
import { resolveField, toDeclaredParameter } from "./field.ts";
import type { ConstructorScopeEntry, ResolverScope, VariableFrame } from "./scope.ts";
import { checkArityLimit, report } from "./scope.ts";
import { resolveType } from "./type-ref.ts";
import { declareVariables, getParameterNames, popFrame, pushFrame } from "./type-variables.ts";

type DeclarationOutcome = {
  readonly declaration: TypeDeclaration;
  /** The generated top-level values that hold the fields' defaults. */
  readonly defaults: readonly TopLevel[];
};

type StatementOf<Tag extends Statement["tag"]> = Extract<Statement, { readonly tag: Tag }>;
export type TypeStatement = StatementOf<"struct" | "enum" | "alias" | "external-struct">;

/** Resolves the type that a statement declares. The type may refer to itself, unless it is an alias. */
export function resolveTypeStatement(
  context: ResolveContext,
  statement: TypeStatement,
): DeclarationOutcome {
  const { scope } = context;
  scope.variableNames.clear();
  const previous = scope.types.get(statement.name.text);
  if (statement.tag !== "alias") {
    const name = statement.name.text;
    const self = { tag: "type", package: scope.package, name, declaration: undefined } as const;
    scope.types.set(name, { ...self, import: undefined });
  }
  const frame = pushFrame(scope, true);
  const outcome = resolveDeclarationBody(context, statement, frame);
  popFrame(scope, frame);
  if (previous === undefined) scope.types.delete(statement.name.text);
  else scope.types.set(statement.name.text, previous);
  return outcome;
}

function resolveDeclarationBody(
  context: ResolveContext,
  statement: TypeStatement,
  frame: VariableFrame,
): DeclarationOutcome {
  const { scope } = context;
  const repeated = declareVariables(scope, frame, statement.typeParameters ?? []);
  if (repeated.length > 0) reportRepeatedParameters(scope, statement, repeated);
  switch (statement.tag) {
    case "struct":
      return resolveStruct(context, statement, frame);
    case "enum":
      return resolveEnum(context, statement, frame);
    case "alias": {
      const type = resolveType(scope, statement.type);
      reportUnlistedVariables(scope, statement, findUnlistedVariables(statement, frame));
      return buildDeclaration(scope, statement, frame, { tag: "alias", type });
    }
    case "external-struct":
      return buildDeclaration(scope, statement, frame, { tag: "external" });
  }
}

function reportRepeatedParameters(
  scope: ResolverScope,
  statement: TypeStatement,
  repeated: readonly string[],
): void {
  const name = statement.name.text;
  report(scope, statement.region, {
    ...(statement.tag === "enum"
      ? { code: "DuplicateTypeParamOwnership", constructor: name, params: repeated }
      : { code: "InvalidTypeParameters", name, missing: [], repeated }),
  });
}

function buildDeclaration(
  scope: ResolverScope,
  statement: TypeStatement,
  frame: VariableFrame,
  body: TypeDeclaration["body"],
): DeclarationOutcome {
  const params = collectParameters(statement, frame);
  const { region } = statement;
  const name = statement.name.text;
  return { declaration: { package: scope.package, name, params, body, region }, defaults: [] };
}

/** Returns the listed parameters, followed by the variables that are used but not listed. */
function collectParameters(
  statement: TypeStatement,
  frame: VariableFrame,
): readonly DeclaredParameter[] {
  const listed = new Map((statement.typeParameters ?? []).map((it) => [it.name.text, it] as const));
  return [...frame.variables.values()].map(({ sourceName, name }) => {
    const param = listed.get(sourceName);
    return param === undefined
      ? { name, variance: undefined, kind: undefined }
      : toDeclaredParameter(param, name);
  });
}

function findUnlistedVariables(statement: TypeStatement, frame: VariableFrame): readonly string[] {
  const listed = new Set(getParameterNames(statement.typeParameters ?? []));
  return [...frame.variables.keys()].filter((name) => !listed.has(name));
}

/** Reports type variables that an explicit parameter list omits. */
function reportUnlistedVariables(
  scope: ResolverScope,
  statement: TypeStatement,
  missing: readonly string[],
): void {
  if (statement.typeParameters === undefined || missing.length === 0) return;
  const name = statement.name.text;
  report(scope, statement.region, { code: "InvalidTypeParameters", name, missing, repeated: [] });
}

// Structs

function resolveStruct(
  context: ResolveContext,
  statement: StatementOf<"struct">,
  frame: VariableFrame,
): DeclarationOutcome {
  const { scope } = context;
  const { name, fields, region } = statement;
  const variant: Variant = { name, typeParameters: undefined, fields, region };
  const outcome = resolveVariant(context, statement, variant, 0);
  const constructors = addParametersForUntypedFields(frame, [outcome]);
  reportUnlistedVariables(scope, statement, findUnlistedVariables(statement, frame));
  const { declaration } = buildDeclaration(scope, statement, frame, { tag: "data", constructors });
  return { declaration, defaults: outcome.defaults };
}

// Enums

function resolveEnum(
  context: ResolveContext,
  statement: StatementOf<"enum">,
  frame: VariableFrame,
): DeclarationOutcome {
  const { scope } = context;
  const { variants } = statement;
  const outcomes: VariantOutcome[] = [];
  const previous = variants.map(
    ({ name }) => [name.text, scope.constructors.get(name.text)] as const,
  );
  const hasDefaults = variants.some(({ fields }) => fields.some((field) => field.default));
  for (const [index, variant] of variants.entries()) {
    const variableCountBefore = frame.variables.size;
    outcomes.push(resolveVariant(context, statement, variant, index));
    reportUnscopedVariables(
      scope,
      statement,
      variant,
      [...frame.variables.keys()].slice(variableCountBefore),
    );
    if (hasDefaults) declareResolvedVariants(scope, statement, outcomes);
  }
  for (const [name, entry] of previous) restoreConstructor(scope, name, entry);
  reportAmbiguousParameters(scope, statement, frame);
  const constructors = addParametersForUntypedFields(frame, outcomes);
  const { declaration } = buildDeclaration(scope, statement, frame, { tag: "data", constructors });
  return { declaration, defaults: outcomes.flatMap(({ defaults }) => defaults) };
}

/**
 * Puts the resolved variants into scope for the defaults of later variants. The type's parameters and the types of
 * unannotated fields are not known yet, but resolving a default does not need them.
 */
function declareResolvedVariants(
  scope: ResolverScope,
  statement: StatementOf<"enum">,
  outcomes: readonly VariantOutcome[],
): void {
  const constructors = outcomes.map(({ head, fields }): ConstructorDeclaration => {
    const typed = fields.map(({ name, type = unitType, default: value, region }) => {
      return { name, type, default: value, region };
    });
    return { ...head, fields: typed };
  });
  const type: TypeDeclaration = {
    package: scope.package,
    name: statement.name.text,
    params: [],
    body: { tag: "data", constructors },
    region: statement.region,
  };
  for (const variant of constructors) {
    scope.constructors.set(variant.name, { tag: "constructor", variant, type, import: undefined });
  }
}

function restoreConstructor(
  scope: ResolverScope,
  name: string,
  previous: ConstructorScopeEntry | undefined,
): void {
  if (previous === undefined) scope.constructors.delete(name);
  else scope.constructors.set(name, previous);
}

/** Reports a variant's undeclared type variables, if the enum or any variant has a parameter list. */
function reportUnscopedVariables(
  scope: ResolverScope,
  statement: StatementOf<"enum">,
  variant: Variant,
  missing: readonly string[],
): void {
  if (missing.length === 0) return;
  const names = { type: statement.name.text, constructor: variant.name.text, missing };
  if (statement.typeParameters !== undefined) {
    report(scope, variant.region, { code: "MissingEnumBranchTypeParameters", ...names });
  } else if (statement.variants.some(({ typeParameters }) => typeParameters !== undefined)) {
    report(scope, statement.region, { code: "UnscopedTypeParameters", ...names });
  }
}

/**
 * Reports an enum with both an unused parameter and an untyped field, since the parameter may have been meant for that
 * field.
 */
function reportAmbiguousParameters(
  scope: ResolverScope,
  statement: StatementOf<"enum">,
  { variables }: VariableFrame,
): void {
  const untyped = statement.variants
    .flatMap(({ fields }) => fields)
    .find(({ type }) => type === undefined);
  const listed = getParameterNames(statement.typeParameters ?? []);
  const params = listed.filter((name) => variables.get(name)?.used === false);
  if (untyped === undefined || params.length === 0) return;
  report(scope, statement.region, {
    code: "AmbiguousEnumTypeParameters",
    type: statement.name.text,
    params,
    field: untyped.name.text,
  });
}

// Constructors

type VariantOutcome = {
  readonly head: Omit<ConstructorDeclaration, "fields">;
  readonly fields: readonly ResolvedField[];
  readonly defaults: readonly TopLevel[];
};

function resolveVariant(
  context: ResolveContext,
  statement: StatementOf<"struct" | "enum">,
  variant: Variant,
  index: number,
): VariantOutcome {
  const { scope } = context;
  const { region } = variant;
  const ownParameters = variant.typeParameters ?? [];
  reportDuplicateParameters(scope, statement, variant, ownParameters);
  checkArityLimit(scope, "fields", variant.fields.length, region);
  const frame = pushFrame(scope, false);
  declareVariables(scope, frame, ownParameters);
  const names = getParameterNames(variant.fields);
  const fields = variant.fields.map((field) =>
    resolveField(context, variant.name.text, field, names),
  );
  const existentials = ownParameters.map((param) =>
    toDeclaredParameter(param, frame.variables.get(param.name.text)?.name ?? param.name.text),
  );
  popFrame(scope, frame);
  const owner = { package: scope.package, typeName: statement.name.text };
  const head = { ...owner, name: variant.name.text, index, existentials, region };
  return {
    head,
    fields,
    defaults: fields.flatMap(({ defaultDefinition }) => defaultDefinition ?? []),
  };
}

function reportDuplicateParameters(
  scope: ResolverScope,
  statement: StatementOf<"struct" | "enum">,
  variant: Variant,
  ownParameters: readonly TypeParameter[],
): void {
  const outer = getParameterNames(statement.typeParameters ?? []);
  const names = getParameterNames(ownParameters);
  const shared = names.filter(
    (name, index) => outer.includes(name) || names.indexOf(name) !== index,
  );
  if (shared.length === 0) return;
  const params = [...new Set(shared)];
  report(scope, variant.region, {
    code: "DuplicateTypeParamOwnership",
    constructor: variant.name.text,
    params,
  });
}

/** Gives each untyped field a new type parameter, named by the first free letter. */
function addParametersForUntypedFields(
  frame: VariableFrame,
  outcomes: readonly VariantOutcome[],
): readonly ConstructorDeclaration[] {
  const usedNames = new Set([
    ...frame.variables.keys(),
    ...outcomes.flatMap(({ head }) => head.existentials.map(({ name }) => name)),
  ]);
  const reserveNextName = (): string => {
    const name = findAvailableName("", usedNames);
    usedNames.add(name);
    return name;
  };
  return outcomes.map(({ head, fields }) => ({
    ...head,
    fields: fields.map((field) => {
      const { name, region } = field;
      const type = field.type ?? {
        tag: "variable",
        name: addImplicitParameter(frame, reserveNextName()),
      };
      return { name, type, default: field.default, region };
    }),
  }));
}

function addImplicitParameter(frame: VariableFrame, sourceName: string): string {
  const kind = { tag: "star" } as const;
  frame.variables.set(sourceName, {
    sourceName,
    name: sourceName,
    kind,
    isFromBody: false,
    used: true,
  });
  return sourceName;
}
