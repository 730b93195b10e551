import type { BlockStatement, Expression, Field, Pattern, Statement, TypeRef } from "./syntax.ts";

/** An expression, a pattern or a type as written. */
export type SyntaxNode =
  | { readonly tag: "expression"; readonly node: Expression }
  | { readonly tag: "pattern"; readonly node: Pattern }
  | { readonly tag: "type"; readonly node: TypeRef };

/** Yields every node in the statements, at any depth and in no particular order, without recursion. */
export function* walkSyntax(statements: readonly Statement[]): Iterable<SyntaxNode> {
  const pending: SyntaxNode[] = statements.flatMap(getStatementChildren);
  for (let part = pending.pop(); part !== undefined; part = pending.pop()) {
    yield part;
    pending.push(...getChildNodes(part));
  }
}

function getChildNodes(part: SyntaxNode): readonly SyntaxNode[] {
  switch (part.tag) {
    case "expression":
      return getExpressionChildren(part.node);
    case "pattern":
      return getPatternChildren(part.node);
    case "type":
      return getTypeChildren(part.node);
  }
}

type ExpressionOf<Tag extends Expression["tag"]> = Extract<Expression, { readonly tag: Tag }>;

function expressions(nodes: readonly (Expression | undefined)[]): readonly SyntaxNode[] {
  return nodes.flatMap((node) => (node === undefined ? [] : [{ tag: "expression", node }]));
}

function patterns(nodes: readonly Pattern[]): readonly SyntaxNode[] {
  return nodes.map((node) => ({ tag: "pattern", node }));
}

function types(nodes: readonly (TypeRef | undefined)[]): readonly SyntaxNode[] {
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
      return types([statement.type]);
    case "external-struct":
      return [];
  }
}

function getFieldChildren(field: Field): readonly SyntaxNode[] {
  return [...types([field.type]), ...expressions([field.default])];
}

function getTypeChildren(node: TypeRef): readonly SyntaxNode[] {
  switch (node.tag) {
    case "variable":
    case "constant":
      return [];
    case "apply":
      return types([node.fn, ...node.args]);
    case "function":
      return types([...node.params, node.result]);
    case "tuple":
      return types(node.items);
    case "forall":
    case "exists":
      return types([node.body]);
  }
}

type Definition = BlockStatement | Extract<Statement, { readonly tag: "binding" | "def" }>;

function getDefinitionChildren(statement: Definition): readonly SyntaxNode[] {
  if (statement.tag !== "def") {
    return [...patterns([statement.pattern]), ...expressions([statement.value])];
  }
  const { groups, result, body } = statement.def;
  return [...patterns(groups.flat()), ...types([result]), ...expressions([body])];
}

function getExpressionChildren(node: Expression): readonly SyntaxNode[] {
  switch (node.tag) {
    case "name":
    case "constructor":
    case "literal":
      return [];
    case "interpolation":
      return expressions(node.parts.map((it) => (it.tag === "text" ? undefined : it.value)));
    case "apply":
      return expressions([node.fn, ...node.args]);
    case "lambda":
      return [...patterns(node.params), ...expressions([node.body])];
    case "tuple":
      return expressions(node.items);
    case "list":
      return expressions(node.items.map(({ value }) => value));
    case "dict":
      return expressions(node.entries.flatMap(({ key, value }) => [key, value]));
    case "record":
      return expressions([...node.fields.map(({ value }) => value), node.base]);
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
        ...patterns([node.pattern]),
        ...expressions([node.element, node.source, node.condition]),
      ];
    case "dict-comprehension":
      return [
        ...patterns([node.pattern]),
        ...expressions([node.key, node.value, node.source, node.condition]),
      ];
    case "if":
      return expressions([
        ...node.branches.flatMap(({ condition, body }) => [condition, body]),
        node.otherwise,
      ]);
    case "ternary":
      return expressions([node.condition, node.then, node.otherwise]);
    case "match":
      return [
        ...patterns(node.branches.map(({ pattern }) => pattern)),
        ...expressions([
          node.scrutinee,
          ...node.branches.flatMap(({ guard, body }) => [guard, body]),
        ]),
      ];
    case "matches":
      return [...patterns([node.pattern]), ...expressions([node.value, node.guard])];
    case "annotated":
      return [...expressions([node.value]), ...types([node.type])];
    case "block":
      return [...node.statements.flatMap(getDefinitionChildren), ...expressions([node.result])];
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
      return patterns(node.items);
    case "constructor": {
      const { args } = node;
      return patterns(
        args.style === "positional" ? args.items : args.fields.map(({ pattern }) => pattern),
      );
    }
    case "list":
      return patterns(node.items.flatMap((it) => (it.tag === "item" ? [it.pattern] : [])));
    case "as":
      return patterns([node.pattern]);
    case "annotated":
      return [...patterns([node.pattern]), ...types([node.type])];
    case "union":
      return patterns(node.alternatives);
  }
}
