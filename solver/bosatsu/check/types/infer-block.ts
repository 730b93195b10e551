import type { Binding, Expr, ExprOf } from "../../tree/core.ts";
import type { ExpectationReason } from "../../tree/problem-type.ts";
import type { Type } from "../../tree/type.ts";
import { functionType } from "../../tree/type.ts";
import { getDeclaredType, inferSigma } from "./infer-sigma.ts";
import type { InferenceState } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { unifyOrReport } from "./report.ts";
import { newMeta } from "./solver.ts";
import { findKindError } from "./type-annotation.ts";
import { substitute } from "./type-walk.ts";

type Block = ExprOf<"block">;

/** Infers the types of a block's bindings in a loop, so that a long block cannot overflow the stack. */
export function inferBlockBindings(inference: InferenceState, { bindings }: Block): void {
  for (const { value, recursive, local } of bindings) {
    const assume = (type: Type) => inference.locals.set(local.id, type);
    assume(inferDefinition(inference, { value, recursive, name: local.name }, assume));
  }
}

/** The fields that local and top-level definitions share. */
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
    const reason: ExpectationReason = { from: "recursion", name };
    unifyOrReport(inference, {
      actual: type,
      expected: { type: self, reason },
      region: value.region,
    });
    return type;
  });
}

/**
 * Returns the part of a def's type that its parameter annotations determine, so that a type error is reported at the
 * incorrect recursive call.
 */
function getPartialSignature({ solver, typeVariables }: InferenceState, value: Expr): Type {
  if (value.tag !== "lambda") return newMeta(solver);
  const params = value.params.map(({ type }) => {
    const annotation = type && substitute(type, typeVariables);
    const isValid = annotation !== undefined && findKindError(solver, annotation) === undefined;
    return isValid ? annotation : newMeta(solver);
  });
  return functionType(params, newMeta(solver));
}
