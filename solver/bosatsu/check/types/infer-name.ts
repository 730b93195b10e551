import type { Expr, ExprOf } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import { getLiteralType } from "../../tree/literal-type.ts";
import type { Type } from "../../tree/type.ts";
import type { InferenceState } from "./inference.ts";
import { getLocalType } from "./inference.ts";
import { newMeta } from "./solver.ts";

/** An expression whose type can be looked up without inference: a name or a literal. */
export type NameOrLiteral = ExprOf<"local" | "global" | "constructor" | "literal">;

export function isName(expr: Expr): expr is NameOrLiteral {
  return (
    expr.tag === "local" ||
    expr.tag === "global" ||
    expr.tag === "constructor" ||
    expr.tag === "literal"
  );
}

/** Returns the polymorphic type of a name or literal. */
export function getTypeOfName(inference: InferenceState, name: NameOrLiteral): Type {
  switch (name.tag) {
    case "local":
      return getLocalType(inference, name.id);
    case "constructor":
      return inference.names.constructor(name.ref).type;
    case "literal":
      return getLiteralType(name.literal);
    case "global": {
      const type = inference.names.global(name);
      if (type !== undefined) return type;
      inference.usesUntypedValue = true;
      return newMeta(inference.solver);
    }
  }
}

/** Returns the name as it is written in the source, for error messages. */
export function getSourceName(expr: Expr): string | undefined {
  switch (expr.tag) {
    case "local":
      return expr.name;
    case "global":
      return expr.written;
    case "constructor":
      return expr.ref.name;
    case "annotate":
    case "generic":
      return getSourceName(stripTypeAnnotations(expr));
    default:
      return undefined;
  }
}
