import type { Expr, ExprOf } from "../../tree/core.ts";
import { withoutTypes } from "../../tree/expr-children.ts";
import { literalType } from "../../tree/literal-type.ts";
import type { Type } from "../../tree/type.ts";
import type { InferenceState } from "./inference.ts";
import { getLocalType } from "./inference.ts";
import { newMeta } from "./solver.ts";

/** Expressions whose type needs no inference, as it is in scope: names and literals. */
export type Name = ExprOf<"local" | "global" | "constructor" | "literal">;

export function isName(expr: Expr): expr is Name {
  return (
    expr.tag === "local" ||
    expr.tag === "global" ||
    expr.tag === "constructor" ||
    expr.tag === "literal"
  );
}

/** Returns the polymorphic type of a name or literal. */
export function typeOfName(inference: InferenceState, name: Name): Type {
  switch (name.tag) {
    case "local":
      return getLocalType(inference, name.id);
    case "constructor":
      return inference.names.constructor(name.ref).type;
    case "literal":
      return literalType(name.literal);
    case "global": {
      const type = inference.names.global(name);
      if (type !== undefined) return type;
      inference.tainted = true;
      return newMeta(inference.solver);
    }
  }
}

/** Returns the name as it stands in the source, for messages. */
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
      return getSourceName(withoutTypes(expr));
    default:
      return undefined;
  }
}
