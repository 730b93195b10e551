import ts from "typescript";
import type { Mutation } from "./mutation.ts";
import { mutateSql } from "./sql-operators.ts";

/**
 * Returns the mutations of one syntax node: operators, conditions, constants, calls, statements and SQL. The selection
 * follows Offutt et al., "An Experimental Determination of Sufficient Mutant Operators" (1996). Skips duplicates, and
 * unreachable code that exists only to satisfy the type checker.
 */
export function listMutations(node: ts.Node): readonly Mutation[] {
  if (isPartOfOptionalChain(node)) return [];
  return [...mutateNode(node), ...mutateCondition(node)];
}

function mutateNode(node: ts.Node): readonly Mutation[] {
  if (ts.isBinaryExpression(node)) return mutateOperator(node);
  if (ts.isPrefixUnaryExpression(node)) return mutateUnary(node);
  if (ts.isCallExpression(node)) return mutateCall(node);
  if (ts.isExpressionStatement(node)) return [replaceNode(node, "")];
  if (ts.isArrayLiteralExpression(node)) {
    return node.elements.length === 0 || isAssignmentTarget(node) ? [] : [replaceNode(node, "[]")];
  }
  return mutateLiteral(node);
}

const operatorReplacements: ReadonlyMap<string, readonly string[]> = new Map([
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

function mutateOperator(node: ts.BinaryExpression): readonly Mutation[] {
  const operator = node.operatorToken.getText();
  const [left, right] = [node.left.getText(), node.right.getText()];
  if (operator === "??") return [{ before: node.getText(), after: right, text: right }];
  // The mutations of a condition already include `true` and `false`.
  if (isCondition(node) && /^[!=]==$/.test(operator)) return [];
  return (operatorReplacements.get(operator) ?? []).map((replacement) => ({
    before: operator,
    after: replacement,
    text: `${left} ${replacement} ${right}`,
  }));
}

function mutateUnary(node: ts.PrefixUnaryExpression): readonly Mutation[] {
  const isNegation = node.operator === ts.SyntaxKind.ExclamationToken;
  if (isNegation && isCondition(node)) return [];
  const isUnaryMinus = node.operator === ts.SyntaxKind.MinusToken;
  const isBitwiseNot = node.operator === ts.SyntaxKind.TildeToken;
  if (!isNegation && !isUnaryMinus && !isBitwiseNot) return [];
  return [replaceNode(node, node.operand.getText())];
}

const methodReplacements: ReadonlyMap<string, string> = new Map([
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
const droppableMethods: ReadonlySet<string> = new Set([
  "filter",
  "reverse",
  "slice",
  "sort",
  "toReversed",
  "toSorted",
]);

function mutateCall(node: ts.CallExpression): readonly Mutation[] {
  if (!ts.isPropertyAccessExpression(node.expression)) return [];
  const { expression: receiver, questionDotToken, name } = node.expression;
  const replacement = methodReplacements.get(name.text);
  if (replacement !== undefined) {
    const dot = questionDotToken === undefined ? "." : "?.";
    const rest = node.getText().slice(node.expression.getText().length);
    const text = `${receiver.getText()}${dot}${replacement}${rest}`;
    return [{ before: `.${name.text}(`, after: `.${replacement}(`, text }];
  }
  return droppableMethods.has(name.text)
    ? [{ before: `.${name.text}(…)`, after: "", text: receiver.getText() }]
    : [];
}

function mutateLiteral(node: ts.Node): readonly Mutation[] {
  if (isComparisonBound(node) || isComparatorResult(node)) return [];
  if (ts.isNumericLiteral(node)) return [replaceNode(node, String(Number(node.text) + 1))];
  if (ts.isBigIntLiteral(node)) {
    return [replaceNode(node, `${BigInt(node.text.replaceAll(/[n_]/g, "")) + 1n}n`)];
  }
  if (node.kind === ts.SyntaxKind.TrueKeyword) return [replaceNode(node, "false")];
  if (node.kind === ts.SyntaxKind.FalseKeyword) return [replaceNode(node, "true")];
  if (ts.isRegularExpressionLiteral(node)) return mutateRegexAnchors(node);
  if (ts.isStringLiteral(node)) return node.text === "" ? [] : [replaceNode(node, '""')];
  if (ts.isTemplateLiteral(node)) {
    const sqlMutations = mutateSql(node.getText());
    return sqlMutations ?? [replaceNode(node, '""')];
  }
  return [];
}

function mutateRegexAnchors(node: ts.RegularExpressionLiteral): readonly Mutation[] {
  const text = node.getText();
  const end = text.lastIndexOf("/");
  return [
    ...(text.startsWith("/^") ? [replaceNode(node, `/${text.slice(2)}`)] : []),
    ...(text[end - 1] === "$" ? [replaceNode(node, text.slice(0, end - 1) + text.slice(end))] : []),
  ];
}

/** Returns the mutations of a condition to `true` and to `false`. */
function mutateCondition(node: ts.Node): readonly Mutation[] {
  if (!isCondition(node)) return [];
  const isLoopCondition =
    !ts.isIfStatement(node.parent) && !ts.isConditionalExpression(node.parent);
  return [
    ...(isLoopCondition ? [] : [replaceNode(node, "true")]),
    ...(isUndefinedGuard(node) ? [] : [replaceNode(node, "false")]),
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
function isComparisonBound(node: ts.Node): boolean {
  const { parent } = node;
  return (
    ts.isBinaryExpression(parent) &&
    parent.right === node &&
    ["<", ">="].includes(parent.operatorToken.getText())
  );
}

/** Recognizes the numbers in `… ? -1 : 1`, where only the sign matters. */
function isComparatorResult(node: ts.Node): boolean {
  const branch = ts.isPrefixUnaryExpression(node.parent) ? node.parent : node;
  if (!ts.isConditionalExpression(branch.parent)) return false;
  const { whenTrue, whenFalse } = branch.parent;
  return [whenTrue.getText(), whenFalse.getText()].sort().join() === "-1,1";
}

/** Recognizes a part of `a?.b.c`, which cannot be mutated because parentheses would end the chain. */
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

function isAssignmentTarget(node: ts.Node): boolean {
  return ts.isBinaryExpression(node.parent) && node.parent.left === node;
}

function replaceNode(node: ts.Node, text: string): Mutation {
  return { before: node.getText(), after: text, text };
}
