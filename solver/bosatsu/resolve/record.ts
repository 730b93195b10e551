import type { ConstructorDeclaration, CorePattern, Expr, TypeDeclaration } from "../tree/core.ts";
import type { ProblemData } from "../tree/problem.ts";
import type { ExpressionOf, ResolveContext } from "./context.ts";
import { buildLocalExpr, buildSingleBranchMatch } from "./lambda.ts";
import { lookUpConstructor } from "./lookup.ts";
import { createLocal, report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";

type RecordExpression = ExpressionOf<"record">;

/**
 * Resolves a record expression such as `Money { cents: 5, ..base }`. If the constructor is unknown, returns a
 * reference to it without arguments.
 */
export function resolveRecord(context: ResolveContext, record: RecordExpression): Expr {
  const { scope } = context;
  const { text } = record.constructor;
  const entry = lookUpConstructor(scope, text, record.constructor.region);
  const supplied = new Map(
    record.fields.map(({ name, value }) => [name.text, context.resolveExpression(value)] as const),
  );
  const base = record.base && context.resolveExpression(record.base);
  if (entry === undefined) {
    return {
      tag: "constructor",
      ref: { package: scope.package, name: text },
      region: record.region,
    };
  }
  const { variant, type } = entry;
  if (base !== undefined) return resolveUpdate(context, { record, variant, type, supplied }, base);
  return resolveConstruction(context, { record, variant, type, supplied });
}

type RecordSite = {
  readonly record: RecordExpression;
  readonly variant: ConstructorDeclaration;
  readonly type: TypeDeclaration;
  readonly supplied: ReadonlyMap<string, Expr>;
};

/**
 * Reports unknown fields. Returns whether there were any, so that a misspelt field is not also reported
 * missing.
 */
function reportUnexpectedFields(
  { scope }: ResolveContext,
  { record, variant }: RecordSite,
): boolean {
  const names = variant.fields.map(({ name }) => name);
  const unexpected = record.fields.filter(({ name }) => !names.includes(name.text));
  for (const { name } of unexpected) {
    const suggestions = findSimilarNames(name.text, names);
    const details = { constructor: variant.name, field: name.text, suggestions };
    report(scope, name.region, { code: "UnexpectedField", ...details });
  }
  return unexpected.length > 0;
}

/** Desugars a record to a constructor call. Omitted fields take their defaults. */
function resolveConstruction(context: ResolveContext, site: RecordSite): Expr {
  const { record, variant, supplied } = site;
  const { region } = record;
  const missing: string[] = [];
  const args = variant.fields.flatMap((field): readonly Expr[] => {
    const value = supplied.get(field.name);
    if (value !== undefined) return [value];
    if (field.default !== undefined) {
      return [{ tag: "global", ...field.default, written: field.name, region }];
    }
    missing.push(field.name);
    return [];
  });
  if (!reportUnexpectedFields(context, site) && missing.length > 0) {
    const details = { constructor: variant.name, fields: missing, usedIn: "record" } as const;
    report(context.scope, region, { code: "MissingArg", ...details });
  }
  return buildConstructorCall(record, variant, args);
}

function buildConstructorCall(
  { constructor: constructorName, region }: RecordExpression,
  { package: owner, name, fields }: ConstructorDeclaration,
  args: readonly Expr[],
): Expr {
  const ref = { package: owner, name };
  const fn: Expr = { tag: "constructor", ref, region: constructorName.region };
  return fields.length === 0 ? { ...fn, region } : { tag: "apply", fn, args, region };
}

/** Desugars a record update to a match on the base, so that type parameters may change. */
function resolveUpdate(context: ResolveContext, site: RecordSite, base: Expr): Expr {
  const { scope } = context;
  const { record, variant, supplied } = site;
  const { region } = record;
  reportUnexpectedFields(context, site);
  for (const problem of findUpdateProblems(site)) report(scope, region, problem);
  const parts = variant.fields.map(
    (field): { readonly pattern: CorePattern; readonly value: Expr } => {
      const value = supplied.get(field.name);
      if (value !== undefined) return { pattern: { tag: "wildcard", region }, value };
      const local = createLocal(scope, `_${field.name}`, region);
      return { pattern: { tag: "bind", local, region }, value: buildLocalExpr(local, region) };
    },
  );
  const ref = { package: variant.package, name: variant.name };
  const args = parts.map(({ pattern }) => pattern);
  const body = buildConstructorCall(
    record,
    variant,
    parts.map(({ value }) => value),
  );
  const pattern: CorePattern = { tag: "constructor", ref, args, region };
  return buildSingleBranchMatch(base, pattern, body, { origin: "update", region });
}

function findUpdateProblems({
  record,
  variant,
  type,
  supplied,
}: RecordSite): readonly ProblemData[] {
  const problems: ProblemData[] = [];
  const { name } = variant;
  if (type.body.tag === "data" && type.body.constructors.length !== 1) {
    problems.push({
      code: "RecordUpdateRequiresSingleConstructor",
      constructor: name,
      type: type.name,
    });
  }
  const copiesField = variant.fields.some((field) => !supplied.has(field.name));
  if (record.fields.length === 0) {
    problems.push({ code: "RecordUpdateRequiresExplicitField", constructor: name });
  } else if (!copiesField) {
    problems.push({ code: "RecordUpdateNoFieldsFromBase", constructor: name });
  }
  const fieldNames = record.fields.map((field) => field.name.text);
  const repeated = fieldNames.find((field, index) => fieldNames.indexOf(field) !== index);
  if (repeated !== undefined) {
    problems.push({ code: "RecordUpdateDuplicateField", constructor: name, field: repeated });
  }
  return problems;
}
