/** The value of a GitHub Actions expression. */
export type ExpressionValue = string | number | boolean | null | readonly ExpressionValue[];

/** Looks up a name such as `github.repository`, and calls a function such as `always`. */
export type ExpressionContext = {
  readonly lookUp: (name: string) => ExpressionValue;
  readonly call: (name: string, args: readonly ExpressionValue[]) => ExpressionValue;
};

const tokenPattern = /'(?:[^']|'')*'|[\w.*-]+|&&|\|\||[!=]=|[!(),]/g;

/**
 * Evaluates the subset of GitHub Actions expressions that our workflows use: names, strings, numbers,
 * calls, `!`, `==`, `!=`, `&&`, `||` and parentheses. Throws on anything else.
 */
export function evaluateExpression(text: string, context: ExpressionContext): ExpressionValue {
  const tokens = text.match(tokenPattern) ?? [];
  if (text.replaceAll(tokenPattern, "").trim() !== "") {
    throw new Error(`cannot parse the expression ${text}`);
  }
  const reader = { tokens, index: 0 };
  const value = evaluateOr(reader, context);
  if (reader.index < tokens.length)
    throw new Error(`unexpected ${tokens[reader.index]} in ${text}`);
  return value;
}

type TokenReader = { readonly tokens: readonly string[]; index: number };

function consume(reader: TokenReader, token: string): boolean {
  if (reader.tokens[reader.index] !== token) return false;
  reader.index += 1;
  return true;
}

/** Evaluates `||`. As in JavaScript, the result is one of the operands, but both operands are always evaluated. */
function evaluateOr(reader: TokenReader, context: ExpressionContext): ExpressionValue {
  let left = evaluateAnd(reader, context);
  while (consume(reader, "||")) {
    const right = evaluateAnd(reader, context);
    left = isTruthy(left) ? left : right;
  }
  return left;
}

function evaluateAnd(reader: TokenReader, context: ExpressionContext): ExpressionValue {
  let left = evaluateComparison(reader, context);
  while (consume(reader, "&&")) {
    const right = evaluateComparison(reader, context);
    left = isTruthy(left) ? right : left;
  }
  return left;
}

function evaluateComparison(reader: TokenReader, context: ExpressionContext): ExpressionValue {
  const left = evaluateOperand(reader, context);
  if (consume(reader, "==")) return left === evaluateOperand(reader, context);
  if (consume(reader, "!=")) return left !== evaluateOperand(reader, context);
  return left;
}

function evaluateOperand(reader: TokenReader, context: ExpressionContext): ExpressionValue {
  if (consume(reader, "!")) return !isTruthy(evaluateOperand(reader, context));
  if (consume(reader, "(")) {
    const inner = evaluateOr(reader, context);
    if (!consume(reader, ")")) throw new Error("unclosed parenthesis");
    return inner;
  }
  const token = reader.tokens[reader.index];
  if (token === undefined) throw new Error("unexpected end of expression");
  reader.index += 1;
  if (token.startsWith("'")) return token.slice(1, -1).replaceAll("''", "'");
  if (/^\d+$/.test(token)) return Number(token);
  if (token === "true" || token === "false") return token === "true";
  return consume(reader, "(") ? evaluateCall(token, reader, context) : context.lookUp(token);
}

function evaluateCall(
  name: string,
  reader: TokenReader,
  context: ExpressionContext,
): ExpressionValue {
  const args: ExpressionValue[] = [];
  while (!consume(reader, ")")) {
    args.push(evaluateOr(reader, context));
    consume(reader, ",");
  }
  return context.call(name, args);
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
