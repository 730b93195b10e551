import { isSameType } from "../../bosatsu/check/types/same-type.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { Expr } from "../../bosatsu/tree/core.ts";
import { listExpressions } from "../../bosatsu/tree/expr-children.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import { predef, type Type } from "../../bosatsu/tree/type.ts";
import { getTypeArguments } from "../../program/exported.ts";
import type { Handler } from "../../program/handlers.ts";
import { createSourceError } from "../../program/input-error.ts";
import { specPackage } from "./specification.ts";

/**
 * Checks that the input type of each `Operation` in the specification matches that of its handler. An `Operation`
 * value does not expose the input type of its declared effects, so the type is read from the call that constructs the
 * value. Every such call must therefore have a literal name and a known input type.
 */
export function checkDeclaredInputs(
  packages: readonly CheckedPackage[],
  handlers: ReadonlyMap<string, Handler>,
): void {
  for (const checkedPackage of packages) {
    for (const value of checkedPackage.resolved.values) {
      if (value.tag === "value") checkDefinition(checkedPackage, value.value, handlers);
    }
  }
}

function checkDefinition(
  checkedPackage: CheckedPackage,
  definition: Expr,
  handlers: ReadonlyMap<string, Handler>,
): void {
  const calledConstructors = new Set<Expr>();
  for (const expr of listExpressions(definition)) {
    if (expr.tag === "apply" && isOperation(expr.fn)) {
      calledConstructors.add(expr.fn);
      checkOperationCall(checkedPackage, expr, handlers);
    } else if (isOperation(expr) && !calledConstructors.has(expr)) {
      throw createSourceError(
        getLocation(checkedPackage, expr),
        "`Operation` is passed as a function here, so its arguments cannot be checked.",
        "Call it directly with a name and rows.",
      );
    }
  }
}

function isOperation(expr: Expr): boolean {
  return (
    expr.tag === "constructor" && expr.ref.package === specPackage && expr.ref.name === "Operation"
  );
}

type ApplyExpr = Extract<Expr, { readonly tag: "apply" }>;

function checkOperationCall(
  checkedPackage: CheckedPackage,
  application: ApplyExpr,
  handlers: ReadonlyMap<string, Handler>,
): void {
  const [name, effectsArgument] = application.args;
  const operationName = name === undefined ? undefined : getStringLiteral(name);
  if (name === undefined || effectsArgument === undefined || operationName === undefined) {
    throw createSourceError(
      getLocation(checkedPackage, name ?? application),
      "The name passed to `Operation` must be a string literal.",
      "The name is needed to check the input type of the rows against the handler.",
    );
  }
  const handler = handlers.get(operationName);
  if (handler === undefined) {
    throw createSourceError(
      getLocation(checkedPackage, name),
      `The specification declares the operation \`${operationName}\`, but no package exports a handler of that name.`,
      "A handler is an exported function from one input of a fixed type to an IO.",
    );
  }
  const type = checkedPackage.exprTypes.get(effectsArgument);
  if (type === undefined) throw new Error("rows without a type");
  if (!acceptsInput(type, handler.input)) {
    throw createSourceError(
      getLocation(checkedPackage, effectsArgument),
      `The rows of \`${operationName}\` have an input type that is unknown or differs from the handler's.`,
      "The key and the amount must be functions of the handler's input type.",
    );
  }
}

/**
 * Returns whether the type of a list of declared effects accepts the input type, either exactly or through a type
 * variable.
 */
function acceptsInput(
  type: Type,
  input: Type,
  typeVariables: ReadonlySet<string> = new Set(),
): boolean {
  if (type.tag === "forall") {
    return acceptsInput(
      type.body,
      input,
      new Set([...typeVariables, ...type.vars.map(({ name }) => name)]),
    );
  }
  const [itemType] = getTypeArguments(type, predef, "List") ?? [];
  if (itemType !== undefined) return acceptsInput(itemType, input, typeVariables);
  const [inputType] = getTypeArguments(type, specPackage, "Delta") ?? [];
  if (inputType === undefined) return false;
  return (
    (inputType.tag === "variable" && typeVariables.has(inputType.name)) ||
    isSameType(inputType, input)
  );
}

function getStringLiteral(expr: Expr): string | undefined {
  if (expr.tag === "annotate") return getStringLiteral(expr.value);
  if (expr.tag !== "literal" || expr.literal.tag !== "string") return undefined;
  return expr.literal.value;
}

function getLocation(checkedPackage: CheckedPackage, expr: Expr): SourceLocation {
  return { path: checkedPackage.resolved.path, region: expr.region };
}
