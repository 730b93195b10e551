import type { DeclarationError } from "../../tree/problem-type.ts";
import type { Kind, Type } from "../../tree/type.ts";
import { star } from "../../tree/type.ts";

/** A shape is a kind without variances. Shapes are inferred first, by unification. */

export type Shape =
  | { readonly tag: "star" }
  | { readonly tag: "arrow"; readonly argument: Shape; readonly result: Shape }
  | { readonly tag: "unknown"; solution: Shape | undefined };

export function createUnknownShape(): Shape {
  return { tag: "unknown", solution: undefined };
}

/** Converts a shape to a kind in which every parameter is invariant. Parts that are still unknown become `*`. */
export function shapeToKind(shape: Shape): Kind {
  const pruned = pruneShape(shape);
  if (pruned.tag !== "arrow") return star;
  const [argument, result] = [shapeToKind(pruned.argument), shapeToKind(pruned.result)];
  return { tag: "arrow", variance: "invariant", argument, result };
}

/** The shapes of the names in scope while one declaration is inferred. */
export type ShapeScope = {
  readonly constants: (packageName: string, name: string) => Shape;
  readonly variables: ReadonlyMap<string, Shape>;
  /** Collects errors, so that the walk can continue. */
  readonly errors: DeclarationError[];
};

/** Constrains a field's type to have kind `*`. */
export function constrainToStar(scope: ShapeScope, type: Type): void {
  expectShape(scope, { type, actual: inferShape(scope, type), expected: star });
}

export function inferShape(scope: ShapeScope, type: Type): Shape {
  switch (type.tag) {
    case "constant":
      return scope.constants(type.package, type.name);
    case "variable":
      return scope.variables.get(type.name) ?? star;
    case "apply":
      return inferAppliedShape(scope, type);
    case "forall":
    case "exists": {
      const quantifiedVariables = type.vars.map(({ name, kind }) => [name, kind] as const);
      const variables = new Map([...scope.variables, ...quantifiedVariables]);
      constrainToStar({ ...scope, variables }, type.body);
      return star;
    }
    case "skolem":
    case "meta":
      throw new Error(`a declaration has a ${type.tag} in it`);
  }
}

function inferAppliedShape(
  scope: ShapeScope,
  { fn, argument }: Extract<Type, { readonly tag: "apply" }>,
): Shape {
  const shape = pruneShape(inferShape(scope, fn));
  const actual = inferShape(scope, argument);
  if (shape.tag === "star") {
    scope.errors.push({ reason: "argument", type: fn });
    return star;
  }
  if (shape.tag === "arrow") {
    expectShape(scope, { type: argument, actual, expected: shape.argument });
    return shape.result;
  }
  const result = createUnknownShape();
  const arrow: Shape = { tag: "arrow", argument: actual, result };
  if (occurs(shape, arrow)) scope.errors.push({ reason: "loop", type: fn });
  else shape.solution = arrow;
  return result;
}

type Expectation = { readonly type: Type; readonly actual: Shape; readonly expected: Shape };

function expectShape(scope: ShapeScope, { type, actual, expected }: Expectation): void {
  const outcome = unifyShapes(actual, expected);
  if (outcome === "loop") scope.errors.push({ reason: "loop", type });
  if (outcome !== "different") return;
  scope.errors.push({
    reason: "shape",
    type,
    actual: shapeToKind(actual),
    expected: shapeToKind(expected),
  });
}

function unifyShapes(one: Shape, other: Shape): "same" | "different" | "loop" {
  const left = pruneShape(one);
  const right = pruneShape(other);
  if (left === right) return "same";
  if (left.tag === "unknown") return solveShape(left, right);
  if (right.tag === "unknown") return solveShape(right, left);
  if (left.tag === "star" || right.tag === "star") {
    return left.tag === right.tag ? "same" : "different";
  }
  const argument = unifyShapes(left.argument, right.argument);
  return argument === "same" ? unifyShapes(left.result, right.result) : argument;
}

function solveShape(
  unknown: Extract<Shape, { readonly tag: "unknown" }>,
  shape: Shape,
): "same" | "loop" {
  if (occurs(unknown, shape)) return "loop";
  unknown.solution = shape;
  return "same";
}

function occurs(unknown: Shape, shape: Shape): boolean {
  const pruned = pruneShape(shape);
  if (pruned === unknown) return true;
  return (
    pruned.tag === "arrow" && (occurs(unknown, pruned.argument) || occurs(unknown, pruned.result))
  );
}

function pruneShape(shape: Shape): Shape {
  let pruned = shape;
  while (pruned.tag === "unknown" && pruned.solution !== undefined) pruned = pruned.solution;
  return pruned;
}
