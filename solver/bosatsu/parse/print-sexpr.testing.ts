/** Prints syntax trees as short s-expressions, so that a test's expectation fits on one line. */
import type {
  BlockStatement,
  Branch,
  Def,
  Expression,
  Field,
  InterpolationPart,
  ListPatternItem,
  Literal,
  PackageSyntax,
  Pattern,
  PatternArguments,
  Statement,
  StringPatternPart,
  TypeParameter,
  TypeRef,
  Variant,
} from "../tree/syntax.ts";
import type { Kind } from "../tree/type.ts";

export function formatPackageTree(syntax: PackageSyntax): string {
  const lines = [`package ${syntax.name.text}`];
  for (const { package: from, items } of syntax.imports) {
    const names = items.map(({ name, local, upper }) => {
      const text = upper ? name.text : `(value ${name.text})`;
      return name === local ? text : `${text} as ${local.text}`;
    });
    lines.push(`from ${from.text} ${names.join(" ")}`);
  }
  if (syntax.exports !== undefined) {
    const names = syntax.exports.items.map((item) => {
      if (item.tag === "value") return `(value ${item.name.text})`;
      return `${item.name.text}${item.constructors ? "()" : ""}`;
    });
    lines.push(`export ${names.join(" ")}`);
  }
  for (const { packages } of syntax.exposes) {
    lines.push(["exposes", ...packages.map((node) => node.text)].join(" "));
  }
  return [...lines, ...syntax.statements.map(formatStatementTree)].join("\n");
}

export function formatStatementTree(statement: Statement): string {
  switch (statement.tag) {
    case "binding":
      return `(= ${formatPattern(statement.pattern)} ${formatExpression(statement.value)})`;
    case "def":
      return formatDef(statement.def);
    case "struct":
      return formatList(
        "struct",
        formatDeclarationHead(statement),
        ...statement.fields.map(formatField),
      );
    case "enum":
      return formatList(
        "enum",
        formatDeclarationHead(statement),
        ...statement.variants.map(formatVariant),
      );
    case "alias":
      return formatList("type", formatDeclarationHead(statement), formatTypeRef(statement.type));
    case "external-struct":
      return formatList("external-struct", formatDeclarationHead(statement));
    case "external-value":
      return formatList(
        "external",
        formatDeclarationHead(statement),
        formatTypeRef(statement.type),
      );
  }
}

function formatList(...parts: readonly string[]): string {
  return `(${parts.filter((part) => part !== "").join(" ")})`;
}

function formatDeclarationHead(node: {
  readonly name: { readonly text: string };
  readonly typeParameters: readonly TypeParameter[] | undefined;
}): string {
  const { name, typeParameters } = node;
  if (typeParameters === undefined) return name.text;
  return `${name.text}[${typeParameters.map(formatParameter).join(" ")}]`;
}

function formatParameter({ name, variance, kind }: TypeParameter): string {
  const parts = [name.text, ...(variance === undefined ? [] : [variance])];
  return [...parts, ...(kind === undefined ? [] : [formatKind(kind)])].join(":");
}

function formatKind(kind: Kind): string {
  if (kind.tag === "star") return "*";
  return `(${kind.variance} ${formatKind(kind.argument)} -> ${formatKind(kind.result)})`;
}

function formatField(field: Field): string {
  const type = field.type === undefined ? "" : `: ${formatTypeRef(field.type)}`;
  const value = field.default === undefined ? "" : `= ${formatExpression(field.default)}`;
  return type + value === "" ? field.name.text : formatList(field.name.text + type, value);
}

function formatVariant(variant: Variant): string {
  const name = formatDeclarationHead(variant);
  return variant.fields.length === 0 ? name : formatList(name, ...variant.fields.map(formatField));
}

function formatDef(def: Def): string {
  const groups = def.groups.map((group) => `(${group.map(formatPattern).join(" ")})`).join("");
  const result = def.result === undefined ? "" : `-> ${formatTypeRef(def.result)}`;
  return formatList(
    "def",
    `${formatDeclarationHead(def)}${groups}`,
    result,
    formatExpression(def.body),
  );
}

function formatTypeRef(type: TypeRef): string {
  switch (type.tag) {
    case "variable":
    case "constant":
      return type.name;
    case "apply":
      return `${formatTypeRef(type.fn)}[${type.args.map(formatTypeRef).join(" ")}]`;
    case "function":
      return formatList("->", ...type.params.map(formatTypeRef), formatTypeRef(type.result));
    case "tuple":
      return formatList(type.items.length === 0 ? "" : "tuple", ...type.items.map(formatTypeRef));
    case "forall":
    case "exists":
      return formatList(
        type.tag,
        `[${type.vars.map(formatParameter).join(" ")}]`,
        formatTypeRef(type.body),
      );
  }
}

function formatPattern(pattern: Pattern): string {
  switch (pattern.tag) {
    case "wildcard":
      return "_";
    case "name":
      return pattern.name;
    case "literal":
      return formatLiteral(pattern.literal);
    case "tuple":
      return formatList(
        pattern.items.length === 0 ? "" : "tuple",
        ...pattern.items.map(formatPattern),
      );
    case "constructor":
      return pattern.constructor.text + formatArguments(pattern.args);
    case "list":
      return `[${pattern.items.map(formatListItem).join(" ")}]`;
    case "string":
      return `"${pattern.parts.map(formatStringPart).join("")}"`;
    case "as":
      return formatList("as", formatPattern(pattern.pattern), pattern.name.text);
    case "union":
      return formatList("|", ...pattern.alternatives.map(formatPattern));
    case "annotated":
      return formatList(":", formatPattern(pattern.pattern), formatTypeRef(pattern.type));
  }
}

function formatArguments(args: PatternArguments): string {
  const rest = args.rest ? ["..."] : [];
  if (args.style === "record") {
    const fields = args.fields.map(
      ({ name, pattern }) => `${name.text}: ${formatPattern(pattern)}`,
    );
    return `{${[...fields, ...rest].join(", ")}}`;
  }
  const items = [...args.items.map(formatPattern), ...rest];
  return items.length === 0 ? "" : `(${items.join(" ")})`;
}

function formatListItem(item: ListPatternItem): string {
  return item.tag === "item" ? formatPattern(item.pattern) : `*${item.name?.text ?? "_"}`;
}

function formatStringPart(part: StringPatternPart): string {
  if (part.tag === "text") return part.text;
  return `${part.tag === "glob" ? "$" : "$."}{${part.name?.text ?? "_"}}`;
}

function formatLiteral(literal: Literal): string {
  switch (literal.tag) {
    case "int":
      return String(literal.value);
    case "float":
      return `${Object.is(literal.value, -0) ? "-0" : literal.value}f`;
    case "string":
      return JSON.stringify(literal.value);
    case "char":
      return `.${JSON.stringify(literal.value)}`;
  }
}

function formatExpression(expression: Expression): string {
  switch (expression.tag) {
    case "name":
    case "constructor":
      return expression.name;
    case "literal":
      return formatLiteral(expression.literal);
    case "interpolation":
      return `"${expression.parts.map(formatInterpolationPart).join("")}"`;
    case "tuple":
      return formatList(
        expression.items.length === 0 ? "" : "tuple",
        ...expression.items.map(formatExpression),
      );
    case "list":
      return `[${expression.items
        .map(({ tag, value }) => (tag === "splice" ? "*" : "") + formatExpression(value))
        .join(" ")}]`;
    case "dict":
      return `{${expression.entries.map(formatEntry).join(", ")}}`;
    case "list-comprehension": {
      const element = (expression.splice ? "*" : "") + formatExpression(expression.element);
      return `[${element} ${formatComprehension(expression)}]`;
    }
    case "dict-comprehension":
      return `{${formatEntry(expression)} ${formatComprehension(expression)}}`;
    case "record":
      return formatRecord(expression);
    default:
      return formatCompound(expression);
  }
}

type Compound = Extract<
  Expression,
  { tag: "apply" | "lambda" | "if" | "ternary" | "match" | "matches" | "annotated" | "block" }
>;

function formatCompound(expression: Compound): string {
  switch (expression.tag) {
    case "apply": {
      const { style, emptyParens, fn } = expression;
      if (emptyParens) return formatList(formatExpression(fn), "(())");
      const mark = style === "method" ? "." : "";
      return formatList(mark + formatExpression(fn), ...expression.args.map(formatExpression));
    }
    case "lambda": {
      const params = expression.params.map(formatPattern).join(" ");
      return formatList("->", `(${params})`, formatExpression(expression.body));
    }
    case "if": {
      const branches = expression.branches.flatMap((node) => [node.condition, node.body]);
      return formatList("if", ...[...branches, expression.otherwise].map(formatExpression));
    }
    case "ternary": {
      const { condition, then, otherwise } = expression;
      const value = then === undefined ? "True of Predef" : formatExpression(then);
      return formatList("?", formatExpression(condition), value, formatExpression(otherwise));
    }
    case "match": {
      const { kind, scrutinee, branches } = expression;
      return formatList(kind, formatExpression(scrutinee), ...branches.map(formatBranch));
    }
    case "matches": {
      const { value, pattern, guard } = expression;
      return formatList(
        "matches",
        formatExpression(value),
        formatPattern(pattern),
        formatGuard(guard),
      );
    }
    case "annotated":
      return formatList(":", formatExpression(expression.value), formatTypeRef(expression.type));
    case "block":
      return formatList(
        "block",
        ...expression.statements.map(formatBlockStatement),
        formatExpression(expression.result),
      );
  }
}

function formatInterpolationPart(part: InterpolationPart): string {
  if (part.tag === "text") return part.text;
  return `${part.tag === "string" ? "$" : "$."}{${formatExpression(part.value)}}`;
}

function formatEntry({
  key,
  value,
}: {
  readonly key: Expression;
  readonly value: Expression;
}): string {
  return `${formatExpression(key)}: ${formatExpression(value)}`;
}

function formatComprehension(node: {
  readonly pattern: Pattern;
  readonly source: Expression;
  readonly condition: Expression | undefined;
}): string {
  const start = `for ${formatPattern(node.pattern)} in ${formatExpression(node.source)}`;
  return node.condition === undefined ? start : `${start} if ${formatExpression(node.condition)}`;
}

function formatRecord(record: Extract<Expression, { tag: "record" }>): string {
  const fields = record.fields.map(({ name, value }) => `${name.text}: ${formatExpression(value)}`);
  const base = record.base === undefined ? [] : [`..${formatExpression(record.base)}`];
  return `${record.constructor.text}{${[...fields, ...base].join(", ")}}`;
}

function formatBranch({ pattern, guard, body }: Branch): string {
  return formatList(formatPattern(pattern), formatGuard(guard), formatExpression(body));
}

function formatGuard(guard: Expression | undefined): string {
  return guard === undefined ? "" : `if ${formatExpression(guard)}`;
}

function formatBlockStatement(statement: BlockStatement): string {
  if (statement.tag === "def") return formatDef(statement.def);
  const operator = statement.tag === "binding" ? "=" : "<-";
  return formatList(operator, formatPattern(statement.pattern), formatExpression(statement.value));
}
