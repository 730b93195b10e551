import { data, Evaluator, type Expr, Lexer, Parser } from "@actions/expressions";
import { ContextAccess, IndexAccess, Literal } from "@actions/expressions/ast";

/** The value of a GitHub Actions expression. */
export type ExpressionValue = string | number | boolean | null | readonly ExpressionValue[];

/** Looks up a name such as `github.repository`, and calls a status function such as `always`. */
export type ExpressionContext = {
  readonly lookUp: (name: string) => ExpressionValue;
  readonly call: (name: string) => ExpressionValue;
};

const contextNames = "env github inputs job matrix needs runner secrets steps strategy vars";
const statusFunctions = ["always", "cancelled", "failure", "success"];

/** Evaluates an expression with GitHub's own parser and evaluator. */
export function evaluateExpression(text: string, context: ExpressionContext): ExpressionValue {
  const functions = statusFunctions.map((name) => ({
    name,
    minArgs: 0,
    maxArgs: 0,
    call: () => toData(context.call(name)),
  }));
  const tree = new Parser(new Lexer(text).lex().tokens, contextNames.split(" "), functions).parse();
  const functionsByName = new Map(functions.map((each) => [each.name, each]));
  const evaluator = new Evaluator(tree, new data.Dictionary(), functionsByName);
  // GitHub gives an unknown name the value null. Looking up the whole name lets the context reject it instead.
  const lookUp = (access: Expr) => toData(context.lookUp(getName(access)));
  evaluator.visitContextAccess = lookUp;
  evaluator.visitIndexAccess = lookUp;
  return JSON.parse(JSON.stringify(evaluator.evaluate(), data.replacer));
}

function toData(value: ExpressionValue): data.ExpressionData {
  return JSON.parse(JSON.stringify(value), data.reviver);
}

function getName(access: Expr): string {
  if (access instanceof ContextAccess) return access.name.lexeme;
  if (access instanceof IndexAccess && access.index instanceof Literal)
    return `${getName(access.expr)}.${access.index.literal.coerceString()}`;
  throw new Error("a computed name is not available outside GitHub");
}

export function isTruthy(value: ExpressionValue): boolean {
  return value !== "" && value !== 0 && value !== false && value !== null;
}

/** Replaces every `${{ expression }}` in a text by its value. */
export function interpolate(text: string, context: ExpressionContext): string {
  return text.replaceAll(/\$\{\{(.*?)\}\}/g, (_, inner) => {
    const value = evaluateExpression(String(inner).trim(), context);
    return typeof value === "object" ? JSON.stringify(value) : String(value);
  });
}

/** Interpolates each value of a mapping such as `env` or `with`. */
export function interpolateValues(
  values: Readonly<Record<string, ExpressionValue>> | undefined,
  context: ExpressionContext,
): Readonly<Record<string, string>> {
  const entries = Object.entries(values ?? {});
  return Object.fromEntries(entries.map(([name, it]) => [name, interpolate(String(it), context)]));
}
