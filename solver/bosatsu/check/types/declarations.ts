import type { KindedType } from "../../tree/checked.ts";
import type { DeclaredParameter, ResolvedPackage, TypeDeclaration } from "../../tree/core.ts";
import type { DeclarationError, KindProblem } from "../../tree/problem-type.ts";
import type { Region } from "../../tree/source.ts";
import type { BoundVariable, Kind, Type, Variance } from "../../tree/type.ts";
import { functionArity, star } from "../../tree/type.ts";
import { collectConstants } from "../../tree/type-leaves.ts";
import { kindOfFunction, kindOfParameters } from "./kind.ts";
import type { Shape, ShapeScope } from "./shape.ts";
import { inferShape, kindOfShape, unknownShape, useAsValue } from "./shape.ts";
import type { OpenKind, OpenParameter, VarianceSubject } from "./variance.ts";
import { closedKind, openKind, solveVariances } from "./variance.ts";

export type KindLookup = (packageName: string, name: string) => Kind | undefined;

export type KindedDeclarations = {
  readonly types: ReadonlyMap<string, KindedType>;
  readonly problems: readonly { readonly problem: KindProblem; readonly region: Region }[];
};

/**
 * Infers the kinds and variances of the types that a package declares, in order. An invalid declaration gets the
 * closest kind, and types that mention it get no error of their own.
 */
export function inferDeclarationKinds(
  { name, types }: Pick<ResolvedPackage, "name" | "types">,
  imported: KindLookup,
): KindedDeclarations {
  const known = new Map<string, KindedType>();
  const failed = new Set<string>();
  const problems: { readonly problem: KindProblem; readonly region: Region }[] = [];
  const kindOfConstant = (packageName: string, typeName: string): Kind => {
    const arity = functionArity({ tag: "constant", package: packageName, name: typeName });
    if (arity !== undefined) return kindOfFunction(arity);
    if (packageName !== name) return imported(packageName, typeName) ?? star;
    const kinded = known.get(typeName);
    return kinded === undefined ? star : kindOfParameters(kinded.params);
  };
  for (const declaration of types) {
    const { kinded, fault: error } = inferDeclarationKind(declaration, kindOfConstant);
    known.set(declaration.name, kinded);
    if (error === undefined) continue;
    const blameless = getFieldGroups(declaration)
      .flatMap(({ fields }) => fields.flatMap(collectConstants))
      .some((it) => it.package === name && failed.has(it.name));
    failed.add(declaration.name);
    if (blameless) continue;
    const problem: KindProblem = {
      code: "KindInferenceError",
      typeName: declaration.name,
      fault: error,
    };
    problems.push({ problem, region: declaration.region });
  }
  return { types: known, problems };
}

type Outcome = { readonly kinded: KindedType; readonly fault: DeclarationError | undefined };

function inferDeclarationKind(
  declaration: TypeDeclaration,
  kindOfConstant: (packageName: string, name: string) => Kind,
): Outcome {
  if (declaration.body.tag === "external") return externalType(declaration);
  const groups = getFieldGroups(declaration);
  const shapes = new Map(declaration.params.map((param) => [param.name, declaredShape(param)]));
  const hidden = groups.map(
    ({ existentials }) => new Map(existentials.map((it) => [it.name, declaredShape(it)])),
  );
  const errors: DeclarationError[] = [];
  for (const [index, { fields }] of groups.entries()) {
    const scope: ShapeScope = {
      constants: (packageName, name) =>
        packageName === declaration.package && name === declaration.name
          ? selfShape(declaration, shapes)
          : kindOfConstant(packageName, name),
      variables: withExistentials(shapes, hidden[index]),
      faults: errors,
    };
    for (const field of fields) useField(scope, declaration, field);
  }
  const subject: VarianceSubject = {
    self: declaration,
    params: declaration.params.map((param) => openParameter(param, shapes.get(param.name))),
    groups: groups.map(({ existentials, fields }, index) => ({
      hidden: new Map(
        existentials.map((it) => [it.name, kindFor(it, hidden[index]?.get(it.name))] as const),
      ),
      fields,
    })),
    kindOfConstant,
  };
  const [shapeError] = errors;
  const varianceError = solveVariances(subject);
  return { kinded: kindedType(declaration, subject), fault: shapeError ?? varianceError };
}

/** Adds a constructor's existentials to the scope, without copying in the usual case of none. */
function withExistentials<Shape>(
  shapes: ReadonlyMap<string, Shape>,
  hidden: ReadonlyMap<string, Shape> = new Map(),
): ReadonlyMap<string, Shape> {
  return hidden.size === 0 ? shapes : new Map([...shapes, ...hidden]);
}

type Group = {
  readonly name: string;
  readonly existentials: readonly DeclaredParameter[];
  readonly fields: readonly Type[];
};

function getFieldGroups({ name, body }: TypeDeclaration): readonly Group[] {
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

/** An alias may stand for a type that still takes arguments. */
function useField(scope: ShapeScope, { body }: TypeDeclaration, field: Type): void {
  if (body.tag === "alias") inferShape(scope, field);
  else useAsValue(scope, field);
}

function declaredShape({ kind }: DeclaredParameter): Shape {
  return kind ?? unknownShape();
}

function selfShape({ params }: TypeDeclaration, shapes: ReadonlyMap<string, Shape>): Shape {
  return params.reduceRight<Shape>(
    (result, { name }) => ({ tag: "arrow", argument: shapes.get(name) ?? star, result }),
    star,
  );
}

function openParameter(param: DeclaredParameter, shape: Shape | undefined): OpenParameter {
  const declared = declaredVariance(param);
  return {
    name: param.name,
    kind: kindFor(param, shape),
    declared,
    variance: declared ?? "phantom",
  };
}

/** A kind without a sign in front says that the parameter is invariant. */
function declaredVariance({ variance, kind }: DeclaredParameter): Variance | undefined {
  return variance ?? (kind === undefined ? undefined : "invariant");
}

function kindFor({ kind }: DeclaredParameter, shape: Shape | undefined): OpenKind {
  return openKind(kind ?? kindOfShape(shape ?? star), kind !== undefined);
}

/** Returns the kind of an external type, whose parameters are invariant unless declared otherwise. */
function externalType(declaration: TypeDeclaration): Outcome {
  const params = declaration.params.map(({ name, variance, kind }) => ({
    name,
    variance: variance ?? ("invariant" as const),
    kind: kind ?? star,
  }));
  return { kinded: { declaration, params, existentials: new Map() }, fault: undefined };
}

function kindedType(declaration: TypeDeclaration, { params, groups }: VarianceSubject): KindedType {
  const existentials = getFieldGroups(declaration).map(
    ({ name }, index): readonly [string, readonly BoundVariable[]] => [
      name,
      [...(groups[index]?.hidden ?? [])].map(([hidden, kind]) => ({
        name: hidden,
        kind: closedKind(kind),
      })),
    ],
  );
  return {
    declaration,
    params: params.map(({ name, variance, kind }) => ({ name, variance, kind: closedKind(kind) })),
    existentials: new Map(existentials),
  };
}
