import type { Binding, Expr, ExprOf } from "../../tree/core.ts";
import type { ExpectationReason } from "../../tree/problem-type.ts";
import type { Type } from "../../tree/type.ts";
import { functionType } from "../../tree/type.ts";
import { getDeclaredType, inferSigma } from "./infer-sigma.ts";
import type { InferenceState } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { makeEqual } from "./report.ts";
import { newMeta } from "./solver.ts";
import { findKindError } from "./type-annotation.ts";
import { substitute } from "./type-walk.ts";

type Block = ExprOf<"block">;

/** Types the bindings one after the other, so that a long block needs no deep stack. */
export function bindAll(inference: InferenceState, { bindings }: Block): void {
  for (const { value, recursive, local } of bindings) {
    const assume = (type: Type) => inference.locals.set(local.id, type);
    assume(inferDefinition(inference, { value, recursive, name: local.name }, assume));
  }
}

/** What a local and a top-level definition have in common. */
export type Definition = Pick<Binding, "value" | "recursive"> & { readonly name: string };

/** Infers the generalised type of a definition. Polymorphic recursion requires a full annotation. */
export function inferDefinition(
  inference: InferenceState,
  { value, recursive, name }: Definition,
  assume: (type: Type) => void,
): Type {
  const declaredType = getDeclaredType(inference, value);
  if (declaredType !== undefined) {
    if (recursive) assume(declaredType);
    inferSigma(inference, value);
    return recordExpr(inference, value, declaredType);
  }
  if (!recursive) return inferSigma(inference, value);
  return inferSigma(inference, value, (body, infer) => {
    const self = getPartialSignature(inference, body);
    assume(self);
    const type = infer();
    const because: ExpectationReason = { from: "recursion", name };
    makeEqual(inference, { actual: type, expected: { type: self, because }, region: value.region });
    return type;
  });
}

/**
 * Returns a def's type as far as its parameters show it, so that errors point at a wrong recursive
 * call.
 */
function getPartialSignature({ solver, typeVariables }: InferenceState, value: Expr): Type {
  if (value.tag !== "lambda") return newMeta(solver);
  const params = value.params.map(({ type }) => {
    const annotation = type && substitute(type, typeVariables);
    const usable = annotation !== undefined && findKindError(solver, annotation) === undefined;
    return usable ? annotation : newMeta(solver);
  });
  return functionType(params, newMeta(solver));
}
