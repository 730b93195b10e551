import type { KindedType } from "../../tree/checked.ts";
import type { DeclaredParameter, ResolvedPackage, TypeDeclaration } from "../../tree/core.ts";
import type { DeclarationError, KindProblem } from "../../tree/problem-type.ts";
import type { Region } from "../../tree/source.ts";
import type { BoundVariable, Kind, Type, Variance } from "../../tree/type.ts";
import { getFunctionArity, star } from "../../tree/type.ts";
import { collectConstants } from "../../tree/type-leaves.ts";
import { buildConstructorKind, buildFunctionKind } from "./kind.ts";
import type { Shape, ShapeScope } from "./shape.ts";
import { constrainToStar, createUnknownShape, inferShape, shapeToKind } from "./shape.ts";
import type { OpenKind, OpenParameter, VarianceSubject } from "./variance.ts";
import { closeKind, solveVariances, toOpenVarianceKind } from "./variance.ts";

export type KindLookup = (packageName: string, name: string) => Kind | undefined;

export type KindedDeclarations = {
  readonly types: ReadonlyMap<string, KindedType>;
  readonly problems: readonly { readonly problem: KindProblem; readonly region: Region }[];
};

/**
 * Infers the kinds and variances of the types that a package declares, in order. An invalid declaration is reported
 * and gets a best-effort kind, and types that mention it get no error of their own.
 */
export function inferDeclarationKinds(
  { name, types }: Pick<ResolvedPackage, "name" | "types">,
  imported: KindLookup,
): KindedDeclarations {
  const kindedTypes = new Map<string, KindedType>();
  const failed = new Set<string>();
  const problems: { readonly problem: KindProblem; readonly region: Region }[] = [];
  const getConstantKind = (packageName: string, typeName: string): Kind => {
    const arity = getFunctionArity({ tag: "constant", package: packageName, name: typeName });
    if (arity !== undefined) return buildFunctionKind(arity);
    if (packageName !== name) return imported(packageName, typeName) ?? star;
    const kinded = kindedTypes.get(typeName);
    return kinded === undefined ? star : buildConstructorKind(kinded.params);
  };
  for (const declaration of types) {
    const { kinded, error } = inferDeclarationKind(declaration, getConstantKind);
    kindedTypes.set(declaration.name, kinded);
    if (error === undefined) continue;
    const dependsOnInvalidType = getFieldGroups(declaration)
      .flatMap(({ fields }) => fields.flatMap(collectConstants))
      .some((it) => it.package === name && failed.has(it.name));
    failed.add(declaration.name);
    if (dependsOnInvalidType) continue;
    const problem: KindProblem = {
      code: "KindInferenceError",
      typeName: declaration.name,
      error,
    };
    problems.push({ problem, region: declaration.region });
  }
  return { types: kindedTypes, problems };
}

type DeclarationKindResult = {
  readonly kinded: KindedType;
  readonly error: DeclarationError | undefined;
};

function inferDeclarationKind(
  declaration: TypeDeclaration,
  getConstantKind: (packageName: string, name: string) => Kind,
): DeclarationKindResult {
  if (declaration.body.tag === "external") return getExternalKind(declaration);
  const groups = getFieldGroups(declaration);
  const shapes = new Map(declaration.params.map((param) => [param.name, getDeclaredShape(param)]));
  const existentialShapes = groups.map(
    ({ existentials }) => new Map(existentials.map((it) => [it.name, getDeclaredShape(it)])),
  );
  const errors: DeclarationError[] = [];
  for (const [index, { fields }] of groups.entries()) {
    const scope: ShapeScope = {
      constants: (packageName, name) =>
        packageName === declaration.package && name === declaration.name
          ? getSelfShape(declaration, shapes)
          : getConstantKind(packageName, name),
      variables: withExistentials(shapes, existentialShapes[index]),
      errors,
    };
    for (const field of fields) constrainField(scope, declaration, field);
  }
  const subject: VarianceSubject = {
    self: declaration,
    params: declaration.params.map((param) => toOpenParameter(param, shapes.get(param.name))),
    groups: groups.map(({ existentials, fields }, index) => ({
      existentialKinds: new Map(
        existentials.map(
          (it) => [it.name, toOpenKind(it, existentialShapes[index]?.get(it.name))] as const,
        ),
      ),
      fields,
    })),
    kindOfConstant: getConstantKind,
  };
  const [shapeError] = errors;
  const varianceError = solveVariances(subject);
  return { kinded: toKindedType(declaration, subject), error: shapeError ?? varianceError };
}

/** Adds a constructor's existentials to the scope, without copying in the usual case of none. */
function withExistentials<Shape>(
  shapes: ReadonlyMap<string, Shape>,
  existentialShapes: ReadonlyMap<string, Shape> = new Map(),
): ReadonlyMap<string, Shape> {
  return existentialShapes.size === 0 ? shapes : new Map([...shapes, ...existentialShapes]);
}

type FieldGroup = {
  readonly name: string;
  readonly existentials: readonly DeclaredParameter[];
  readonly fields: readonly Type[];
};

function getFieldGroups({ name, body }: TypeDeclaration): readonly FieldGroup[] {
  switch (body.tag) {
    case "external":
      return [];
    case "alias":
      return [{ name, existentials: [], fields: [body.type] }];
    case "data":
      return body.constructors.map((it) => ({
        name: it.name,
        existentials: it.existentials,
        fields: it.fields.map(({ type }) => type),
      }));
  }
}

/** Constrains a field to kind `*`. An alias is exempt, because it may name a type that still takes arguments. */
function constrainField(scope: ShapeScope, { body }: TypeDeclaration, field: Type): void {
  if (body.tag === "alias") inferShape(scope, field);
  else constrainToStar(scope, field);
}

function getDeclaredShape({ kind }: DeclaredParameter): Shape {
  return kind ?? createUnknownShape();
}

function getSelfShape({ params }: TypeDeclaration, shapes: ReadonlyMap<string, Shape>): Shape {
  return params.reduceRight<Shape>(
    (result, { name }) => ({ tag: "arrow", argument: shapes.get(name) ?? star, result }),
    star,
  );
}

function toOpenParameter(param: DeclaredParameter, shape: Shape | undefined): OpenParameter {
  const declared = getDeclaredVariance(param);
  return {
    name: param.name,
    kind: toOpenKind(param, shape),
    declared,
    variance: declared ?? "phantom",
  };
}

/** Returns a parameter's declared variance. A kind without a leading `+` or `-` means invariant. */
function getDeclaredVariance({ variance, kind }: DeclaredParameter): Variance | undefined {
  return variance ?? (kind === undefined ? undefined : "invariant");
}

function toOpenKind({ kind }: DeclaredParameter, shape: Shape | undefined): OpenKind {
  return toOpenVarianceKind(kind ?? shapeToKind(shape ?? star), kind !== undefined);
}

/** Returns the kind of an external type, whose parameters are invariant unless declared otherwise. */
function getExternalKind(declaration: TypeDeclaration): DeclarationKindResult {
  const params = declaration.params.map(({ name, variance, kind }) => ({
    name,
    variance: variance ?? ("invariant" as const),
    kind: kind ?? star,
  }));
  return { kinded: { declaration, params, existentials: new Map() }, error: undefined };
}

function toKindedType(
  declaration: TypeDeclaration,
  { params, groups }: VarianceSubject,
): KindedType {
  const existentials = getFieldGroups(declaration).map(
    ({ name }, index): readonly [string, readonly BoundVariable[]] => [
      name,
      [...(groups[index]?.existentialKinds ?? [])].map(([existentialName, kind]) => ({
        name: existentialName,
        kind: closeKind(kind),
      })),
    ],
  );
  return {
    declaration,
    params: params.map(({ name, variance, kind }) => ({ name, variance, kind: closeKind(kind) })),
    existentials: new Map(existentials),
  };
}
