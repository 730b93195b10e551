import ts from "typescript";
import { sqlChanges } from "./sql-changes.ts";

/** One mutation: the original text, its replacement, and the whole node after the change. */
export type Change = {
  readonly before: string;
  readonly after: string;
  readonly text: string;
  /** The offset within the node. Defaults to 0. */
  readonly at?: number;
};

/**
 * Returns the mutations of one syntax node: operators, conditions, constants, calls, statements and
 * SQL, after Offutt and others, "An Experimental Determination of Sufficient Mutant Operators" (1996).
 * Skips duplicates, and unreachable code that only satisfies the type checker.
 */
export function changesOf(node: ts.Node): readonly Change[] {
  if (isPartOfOptionalChain(node)) return [];
  return [...ownChanges(node), ...conditionChanges(node)];
}

function ownChanges(node: ts.Node): readonly Change[] {
  if (ts.isBinaryExpression(node)) return operatorChanges(node);
  if (ts.isPrefixUnaryExpression(node)) return unaryChanges(node);
  if (ts.isCallExpression(node)) return callChanges(node);
  if (ts.isExpressionStatement(node)) return [changed(node, "")];
  if (ts.isArrayLiteralExpression(node)) {
    return node.elements.length === 0 || isAssignedTo(node) ? [] : [changed(node, "[]")];
  }
  return literalChanges(node);
}

const otherOperators: ReadonlyMap<string, readonly string[]> = new Map([
  ["<", ["<=", ">="]],
  ["<=", ["<", ">"]],
  [">", [">=", "<="]],
  [">=", [">", "<"]],
  ["===", ["!=="]],
  ["!==", ["==="]],
  ["&&", ["||"]],
  ["||", ["&&"]],
  ["+", ["-"]],
  ["-", ["+"]],
  ["*", ["/"]],
  ["/", ["*"]],
  ["%", ["*"]],
  ["**", ["*"]],
  ["&", ["|"]],
  ["|", ["&"]],
  ["^", ["&"]],
  ["<<", [">>"]],
  [">>", ["<<"]],
  [">>>", ["<<"]],
  ["+=", ["-="]],
  ["-=", ["+="]],
  ["*=", ["/="]],
  ["&=", ["|="]],
  ["|=", ["&="]],
  ["^=", ["|="]],
]);

function operatorChanges(node: ts.BinaryExpression): readonly Change[] {
  const operator = node.operatorToken.getText();
  const [left, right] = [node.left.getText(), node.right.getText()];
  if (operator === "??") return [{ before: node.getText(), after: right, text: right }];
  // Always true and always false are among the changes of a condition.
  if (isCondition(node) && /^[!=]==$/.test(operator)) return [];
  return (otherOperators.get(operator) ?? []).map((other) => ({
    before: operator,
    after: other,
    text: `${left} ${other} ${right}`,
  }));
}

function unaryChanges(node: ts.PrefixUnaryExpression): readonly Change[] {
  const isNegation = node.operator === ts.SyntaxKind.ExclamationToken;
  if (isNegation && isCondition(node)) return [];
  const isSign = node.operator === ts.SyntaxKind.MinusToken;
  const isInverse = node.operator === ts.SyntaxKind.TildeToken;
  if (!isNegation && !isSign && !isInverse) return [];
  return [changed(node, node.operand.getText())];
}

const otherMethods: ReadonlyMap<string, string> = new Map([
  ["every", "some"],
  ["some", "every"],
  ["min", "max"],
  ["max", "min"],
  ["floor", "ceil"],
  ["find", "findLast"],
  ["findIndex", "findLastIndex"],
  ["startsWith", "endsWith"],
]);

/** Methods whose call can be dropped, because the result has the type of the receiver. */
const selections: ReadonlySet<string> = new Set([
  "filter",
  "reverse",
  "slice",
  "sort",
  "toReversed",
  "toSorted",
]);

function callChanges(node: ts.CallExpression): readonly Change[] {
  if (!ts.isPropertyAccessExpression(node.expression)) return [];
  const { expression: receiver, questionDotToken, name } = node.expression;
  const other = otherMethods.get(name.text);
  if (other !== undefined) {
    const dot = questionDotToken === undefined ? "." : "?.";
    const rest = node.getText().slice(node.expression.getText().length);
    const text = `${receiver.getText()}${dot}${other}${rest}`;
    return [{ before: `.${name.text}(`, after: `.${other}(`, text }];
  }
  return selections.has(name.text)
    ? [{ before: `.${name.text}(…)`, after: "", text: receiver.getText() }]
    : [];
}

function literalChanges(node: ts.Node): readonly Change[] {
  if (isSameElsewhere(node) || isSign(node)) return [];
  if (ts.isNumericLiteral(node)) return [changed(node, String(Number(node.text) + 1))];
  if (ts.isBigIntLiteral(node)) {
    return [changed(node, `${BigInt(node.text.replaceAll(/[n_]/g, "")) + 1n}n`)];
  }
  if (node.kind === ts.SyntaxKind.TrueKeyword) return [changed(node, "false")];
  if (node.kind === ts.SyntaxKind.FalseKeyword) return [changed(node, "true")];
  if (ts.isRegularExpressionLiteral(node)) return anchorChanges(node);
  if (ts.isStringLiteral(node)) return node.text === "" ? [] : [changed(node, '""')];
  if (ts.isTemplateLiteral(node)) {
    const inSql = sqlChanges(node.getText());
    return inSql ?? [changed(node, '""')];
  }
  return [];
}

function anchorChanges(node: ts.RegularExpressionLiteral): readonly Change[] {
  const text = node.getText();
  const end = text.lastIndexOf("/");
  return [
    ...(text.startsWith("/^") ? [changed(node, `/${text.slice(2)}`)] : []),
    ...(text[end - 1] === "$" ? [changed(node, text.slice(0, end - 1) + text.slice(end))] : []),
  ];
}

/** Returns the mutations of a condition to `true` and to `false`. */
function conditionChanges(node: ts.Node): readonly Change[] {
  if (!isCondition(node)) return [];
  const isRepeated = !ts.isIfStatement(node.parent) && !ts.isConditionalExpression(node.parent);
  return [
    ...(isRepeated ? [] : [changed(node, "true")]),
    ...(isUndefinedGuard(node) ? [] : [changed(node, "false")]),
  ];
}

function isCondition(node: ts.Node): boolean {
  const { parent } = node;
  return (
    ((ts.isIfStatement(parent) || ts.isWhileStatement(parent)) && parent.expression === node) ||
    ((ts.isConditionalExpression(parent) || ts.isForStatement(parent)) && parent.condition === node)
  );
}

/** Recognizes `if (it === undefined) throw …`, which only satisfies the type checker. */
function isUndefinedGuard(node: ts.Node): boolean {
  const { parent } = node;
  return (
    ts.isIfStatement(parent) &&
    ts.isThrowStatement(parent.thenStatement) &&
    node.getText().includes("=== undefined")
  );
}

/** Recognizes the fallback in `a[i] ?? x` or `a?.b ?? x`, which only satisfies the type checker. */
export function isTypeFallback(node: ts.Node): boolean {
  const { parent } = node;
  if (!ts.isBinaryExpression(parent) || parent.right !== node) return false;
  if (parent.operatorToken.kind !== ts.SyntaxKind.QuestionQuestionToken) return false;
  const left = parent.left;
  return ts.isElementAccessExpression(left) || (left.flags & ts.NodeFlags.OptionalChain) !== 0;
}

/** Recognizes `n` in `< n`: mutating it to `n + 1` would repeat the mutation to `<= n`. */
function isSameElsewhere(node: ts.Node): boolean {
  const { parent } = node;
  return (
    ts.isBinaryExpression(parent) &&
    parent.right === node &&
    ["<", ">="].includes(parent.operatorToken.getText())
  );
}

/** Recognizes the numbers in `… ? -1 : 1`, where only the sign matters. */
function isSign(node: ts.Node): boolean {
  const branch = ts.isPrefixUnaryExpression(node.parent) ? node.parent : node;
  if (!ts.isConditionalExpression(branch.parent)) return false;
  const { whenTrue, whenFalse } = branch.parent;
  return [whenTrue.getText(), whenFalse.getText()].sort().join() === "-1,1";
}

/** Parentheses around a part of `a?.b.c` would end it there. */
function isPartOfOptionalChain(node: ts.Node): boolean {
  const { parent } = node;
  return (
    (node.flags & ts.NodeFlags.OptionalChain) !== 0 &&
    (parent.flags & ts.NodeFlags.OptionalChain) !== 0 &&
    (ts.isPropertyAccessExpression(parent) ||
      ts.isElementAccessExpression(parent) ||
      ts.isCallExpression(parent)) &&
    parent.expression === node
  );
}

function isAssignedTo(node: ts.Node): boolean {
  return ts.isBinaryExpression(node.parent) && node.parent.left === node;
}

function changed(node: ts.Node, text: string): Change {
  return { before: node.getText(), after: text, text };
}
