import type { BlockStatement, Expression, Field, Pattern, Statement, TypeRef } from "./syntax.ts";

/** An expression, a pattern or a type as written. */
export type SyntaxNode =
  | { readonly tag: "expression"; readonly node: Expression }
  | { readonly tag: "pattern"; readonly node: Pattern }
  | { readonly tag: "type"; readonly node: TypeRef };

/** Yields every node in the statements, at any depth and in no particular order, without recursion. */
export function* walkSyntax(statements: readonly Statement[]): Iterable<SyntaxNode> {
  const pending: SyntaxNode[] = statements.flatMap(getStatementChildren);
  for (let syntaxNode = pending.pop(); syntaxNode !== undefined; syntaxNode = pending.pop()) {
    yield syntaxNode;
    pending.push(...getChildNodes(syntaxNode));
  }
}

function getChildNodes(syntaxNode: SyntaxNode): readonly SyntaxNode[] {
  switch (syntaxNode.tag) {
    case "expression":
      return getExpressionChildren(syntaxNode.node);
    case "pattern":
      return getPatternChildren(syntaxNode.node);
    case "type":
      return getTypeChildren(syntaxNode.node);
  }
}

type ExpressionOf<Tag extends Expression["tag"]> = Extract<Expression, { readonly tag: Tag }>;

function toExpressionNodes(nodes: readonly (Expression | undefined)[]): readonly SyntaxNode[] {
  return nodes.flatMap((node) => (node === undefined ? [] : [{ tag: "expression", node }]));
}

function toPatternNodes(nodes: readonly Pattern[]): readonly SyntaxNode[] {
  return nodes.map((node) => ({ tag: "pattern", node }));
}

function toTypeNodes(nodes: readonly (TypeRef | undefined)[]): readonly SyntaxNode[] {
  return nodes.flatMap((node) => (node === undefined ? [] : [{ tag: "type", node }]));
}

function getStatementChildren(statement: Statement): readonly SyntaxNode[] {
  switch (statement.tag) {
    case "binding":
    case "def":
      return getDefinitionChildren(statement);
    case "struct":
      return statement.fields.flatMap(getFieldChildren);
    case "enum":
      return statement.variants.flatMap((it) => it.fields.flatMap(getFieldChildren));
    case "alias":
    case "external-value":
      return toTypeNodes([statement.type]);
    case "external-struct":
      return [];
  }
}

function getFieldChildren(field: Field): readonly SyntaxNode[] {
  return [...toTypeNodes([field.type]), ...toExpressionNodes([field.default])];
}

function getTypeChildren(node: TypeRef): readonly SyntaxNode[] {
  switch (node.tag) {
    case "variable":
    case "constant":
      return [];
    case "apply":
      return toTypeNodes([node.fn, ...node.args]);
    case "function":
      return toTypeNodes([...node.params, node.result]);
    case "tuple":
      return toTypeNodes(node.items);
    case "forall":
    case "exists":
      return toTypeNodes([node.body]);
  }
}

type Definition = BlockStatement | Extract<Statement, { readonly tag: "binding" | "def" }>;

function getDefinitionChildren(statement: Definition): readonly SyntaxNode[] {
  if (statement.tag !== "def") {
    return [...toPatternNodes([statement.pattern]), ...toExpressionNodes([statement.value])];
  }
  const { groups, result, body } = statement.def;
  return [...toPatternNodes(groups.flat()), ...toTypeNodes([result]), ...toExpressionNodes([body])];
}

function getExpressionChildren(node: Expression): readonly SyntaxNode[] {
  switch (node.tag) {
    case "name":
    case "constructor":
    case "literal":
      return [];
    case "interpolation":
      return toExpressionNodes(node.parts.map((it) => (it.tag === "text" ? undefined : it.value)));
    case "apply":
      return toExpressionNodes([node.fn, ...node.args]);
    case "lambda":
      return [...toPatternNodes(node.params), ...toExpressionNodes([node.body])];
    case "tuple":
      return toExpressionNodes(node.items);
    case "list":
      return toExpressionNodes(node.items.map(({ value }) => value));
    case "dict":
      return toExpressionNodes(node.entries.flatMap(({ key, value }) => [key, value]));
    case "record":
      return toExpressionNodes([...node.fields.map(({ value }) => value), node.base]);
    default:
      return getControlChildren(node);
  }
}

type Control = ExpressionOf<
  | "list-comprehension"
  | "dict-comprehension"
  | "if"
  | "ternary"
  | "match"
  | "matches"
  | "annotated"
  | "block"
>;

function getControlChildren(node: Control): readonly SyntaxNode[] {
  switch (node.tag) {
    case "list-comprehension":
      return [
        ...toPatternNodes([node.pattern]),
        ...toExpressionNodes([node.element, node.source, node.condition]),
      ];
    case "dict-comprehension":
      return [
        ...toPatternNodes([node.pattern]),
        ...toExpressionNodes([node.key, node.value, node.source, node.condition]),
      ];
    case "if":
      return toExpressionNodes([
        ...node.branches.flatMap(({ condition, body }) => [condition, body]),
        node.otherwise,
      ]);
    case "ternary":
      return toExpressionNodes([node.condition, node.then, node.otherwise]);
    case "match":
      return [
        ...toPatternNodes(node.branches.map(({ pattern }) => pattern)),
        ...toExpressionNodes([
          node.scrutinee,
          ...node.branches.flatMap(({ guard, body }) => [guard, body]),
        ]),
      ];
    case "matches":
      return [...toPatternNodes([node.pattern]), ...toExpressionNodes([node.value, node.guard])];
    case "annotated":
      return [...toExpressionNodes([node.value]), ...toTypeNodes([node.type])];
    case "block":
      return [
        ...node.statements.flatMap(getDefinitionChildren),
        ...toExpressionNodes([node.result]),
      ];
  }
}

function getPatternChildren(node: Pattern): readonly SyntaxNode[] {
  switch (node.tag) {
    case "wildcard":
    case "name":
    case "literal":
    case "string":
      return [];
    case "tuple":
      return toPatternNodes(node.items);
    case "constructor": {
      const { args } = node;
      return toPatternNodes(
        args.style === "positional" ? args.items : args.fields.map(({ pattern }) => pattern),
      );
    }
    case "list":
      return toPatternNodes(node.items.flatMap((it) => (it.tag === "item" ? [it.pattern] : [])));
    case "as":
      return toPatternNodes([node.pattern]);
    case "annotated":
      return [...toPatternNodes([node.pattern]), ...toTypeNodes([node.type])];
    case "union":
      return toPatternNodes(node.alternatives);
  }
}
