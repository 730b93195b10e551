/**
 * Prints trees as source, for the round-trip property test. Parentheses appear only where a form binds more loosely
 * than its position requires, so that precedence is tested too.
 */
import type {
  BlockStatement,
  Branch,
  Def,
  ExportItem,
  Expression,
  Field,
  ImportItem,
  ListPatternItem,
  Literal,
  Name,
  PackageSyntax,
  Pattern,
  Statement,
  TypeParameter,
  TypeRef,
  Variant,
} from "../tree/syntax.ts";
import type { Kind, Variance } from "../tree/type.ts";
import { peekOperator } from "./operator.ts";

export function printPackage(syntax: PackageSyntax): string {
  const lines = [`package ${syntax.name.text}`];
  for (const { package: from, items } of syntax.imports) {
    lines.push(`from ${from.text} import (${items.map(printImportItem).join(", ")})`);
  }
  if (syntax.exports !== undefined) {
    lines.push(`export ${syntax.exports.items.map(printExportItem).join(", ")}`);
  }
  for (const { packages } of syntax.exposes) {
    lines.push(`exposes (${packages.map((node) => node.text).join(", ")})`);
  }
  return `${[...lines, ...syntax.statements.map(printStatement)].join("\n")}\n`;
}

function printImportItem({ name, local, upper }: ImportItem): string {
  const write = upper ? (node: Name) => node.text : (node: Name) => printValueName(node.text);
  return name.text === local.text ? write(name) : `${write(name)} as ${write(local)}`;
}

function printExportItem(item: ExportItem): string {
  if (item.tag === "value") return printValueName(item.name.text);
  return item.name.text + (item.constructors ? "()" : "");
}

function printStatement(node: Statement): string {
  switch (node.tag) {
    case "binding":
      return `${printBindPattern(node.pattern)} =\n  ${printAtPrecedence(node.value, "  ", "any")}`;
    case "def":
      return printDef(node.def, "");
    case "struct":
      return `struct ${node.name.text}${printTypeParameters(node.typeParameters)}${printFields(node.fields)}`;
    case "enum": {
      const variants = node.variants.map(printVariant).join("\n  ");
      return `enum ${node.name.text}${printTypeParameters(node.typeParameters)}:\n  ${variants}`;
    }
    case "alias":
      return `type ${node.name.text}${printTypeParameters(node.typeParameters)} = ${printType(node.type)}`;
    case "external-struct":
      return `external struct ${node.name.text}${printTypeParameters(undefinedIfEmpty(node.typeParameters))}`;
    case "external-value":
      return printExternalValue(node);
  }
}

function printExternalValue(node: Extract<Statement, { tag: "external-value" }>): string {
  const name = printValueName(node.name.text);
  const { typeParameters, type: valueType } = node;
  if (valueType.tag !== "function") return `external ${name}: ${printType(valueType)}`;
  const params = valueType.params
    .map((param, index) => `p${index}: ${printType(param)}`)
    .join(", ");
  return `external def ${name}${printTypeParameters(typeParameters)}(${params}) -> ${printType(valueType.result)}`;
}

function undefinedIfEmpty<Item>(items: readonly Item[]): readonly Item[] | undefined {
  return items.length === 0 ? undefined : items;
}

function printTypeParameters(parameters: readonly TypeParameter[] | undefined): string {
  return parameters === undefined ? "" : `[${parameters.map(printTypeParameter).join(", ")}]`;
}

function printTypeParameter({ name, variance, kind: parameterKind }: TypeParameter): string {
  if (parameterKind === undefined) return name.text;
  // An arrow kind with its own variance sign needs parentheses, or the sign would apply to the arrow's argument.
  const variancePrefix =
    variance === "invariant" || variance === undefined ? "" : printVariance(variance);
  return `${name.text}: ${variancePrefix === "" ? printKind(parameterKind) : variancePrefix + printKindAtom(parameterKind)}`;
}

function printVariance(variance: Variance): string {
  return { co: "+", contra: "-", phantom: "👻", invariant: "" }[variance];
}

function printKind(node: Kind): string {
  if (node.tag === "star") return "*";
  return `${printVariance(node.variance)}${printKindAtom(node.argument)} -> ${printKind(node.result)}`;
}

function printKindAtom(node: Kind): string {
  return node.tag === "star" ? "*" : `(${printKind(node)})`;
}

function printFields(items: readonly Field[]): string {
  return items.length === 0 ? "" : `(${items.map(printField).join(", ")})`;
}

function printField(node: Field): string {
  const annotation = node.type === undefined ? "" : `: ${printType(node.type)}`;
  const start = printValueName(node.name.text) + annotation;
  return node.default === undefined
    ? start
    : `${start} = ${printAtPrecedence(node.default, "", "any")}`;
}

function printVariant(node: Variant): string {
  return node.name.text + printTypeParameters(node.typeParameters) + printFields(node.fields);
}

function printDef(node: Def, indent: string): string {
  const groups = node.groups.map((group) => `(${group.map(printBindPattern).join(", ")})`).join("");
  const result = node.result === undefined ? "" : ` -> ${printType(node.result)}`;
  const head = `def ${printValueName(node.name.text)}${printTypeParameters(node.typeParameters)}${groups}${result}:`;
  return head + printBody(node.body, indent);
}

/** Prints a block on its own indented lines. */
function printBody(node: Expression, indent: string): string {
  const inner = `${indent}  `;
  return `\n${inner}${printStatements(node, inner)}`;
}

function printStatements(node: Expression, indent: string): string {
  if (node.tag !== "block") return printAtPrecedence(node, indent, "any");
  const lines = node.statements.map((one) => printBlockStatement(one, indent));
  return [...lines, printAtPrecedence(node.result, indent, "any")].join(`\n${indent}`);
}

function printBlockStatement(node: BlockStatement, indent: string): string {
  if (node.tag === "def") return printDef(node.def, indent);
  const operator = node.tag === "binding" ? "=" : "<-";
  return `${printBindPattern(node.pattern)} ${operator} ${printAtPrecedence(node.value, indent, "any")}`;
}

// Types

function printType(node: TypeRef): string {
  if (node.tag === "forall" || node.tag === "exists") {
    return `${node.tag} ${node.vars.map(printTypeParameter).join(", ")}. ${printType(node.body)}`;
  }
  if (node.tag !== "function") return printTypeAtom(node);
  const [only, ...others] = node.params;
  if (only === undefined) return `() -> ${printType(node.result)}`;
  const hasSeveralParams = others.length > 0;
  const params = hasSeveralParams
    ? `(${node.params.map(printType).join(", ")})`
    : printParameterType(only);
  return `${params} -> ${printType(node.result)}`;
}

/** Prints a single parameter type. A tuple needs extra parentheses, or it would parse as several parameters. */
function printParameterType(node: TypeRef): string {
  return node.tag === "tuple" && node.items.length > 0
    ? `(${printType(node)})`
    : printTypeAtom(node);
}

function printTypeAtom(node: TypeRef): string {
  switch (node.tag) {
    case "variable":
    case "constant":
      return node.name;
    case "apply": {
      const fn = node.fn.tag === "apply" ? `(${printType(node.fn)})` : printTypeAtom(node.fn);
      return `${fn}[${node.args.map(printType).join(", ")}]`;
    }
    case "tuple":
      return printTuple(node.items.map(printType));
    default:
      return `(${printType(node)})`;
  }
}

function printTuple(items: readonly string[]): string {
  return items.length === 1 ? `(${items[0]},)` : `(${items.join(", ")})`;
}

// Patterns

/** Prints a pattern in a position where a type annotation needs no parentheses. */
function printBindPattern(node: Pattern): string {
  if (node.tag !== "annotated") return printMatchPattern(node);
  const inner =
    node.pattern.tag === "union"
      ? `(${printMatchPattern(node.pattern)})`
      : printAsPattern(node.pattern);
  return `${inner}: ${printType(node.type)}`;
}

function printMatchPattern(node: Pattern): string {
  if (node.tag !== "union") return printAsPattern(node);
  return node.alternatives.map(printAsPattern).join(" | ");
}

function printAsPattern(node: Pattern): string {
  if (node.tag === "as")
    return `${printAsPattern(node.pattern)} as ${printValueName(node.name.text)}`;
  return printPatternAtom(node);
}

function printPatternAtom(node: Pattern): string {
  switch (node.tag) {
    case "wildcard":
      return "_";
    case "name":
      return printValueName(node.name);
    case "literal":
      return printLiteral(node.literal);
    case "tuple":
      return printTuple(node.items.map(printBindPattern));
    case "constructor":
      return printConstructorPattern(node);
    case "list":
      return `[${node.items.map(printListPatternItem).join(", ")}]`;
    case "string":
      return `"${node.parts
        .map((part) => {
          if (part.tag === "text") return escapeText(part.text);
          const name = part.name === undefined ? "_" : printValueName(part.name.text);
          return `${part.tag === "glob" ? "$" : "$."}{${name}}`;
        })
        .join("")}"`;
    default:
      return `(${printBindPattern(node)})`;
  }
}

function printConstructorPattern(node: Extract<Pattern, { tag: "constructor" }>): string {
  const { args } = node;
  const name = node.constructor.text;
  const rest = args.rest ? ["..."] : [];
  if (args.style === "record") {
    const items = args.fields.map(({ name: label, pattern }) => {
      const fieldName = printValueName(label.text);
      const isShorthand = pattern.tag === "name" && pattern.name === label.text;
      return isShorthand ? fieldName : `${fieldName}: ${printBindPattern(pattern)}`;
    });
    return `${name} { ${[...items, ...rest].join(", ")} }`;
  }
  const items = [...args.items.map(printBindPattern), ...rest];
  return items.length === 0 ? name : `${name}(${items.join(", ")})`;
}

function printListPatternItem(node: ListPatternItem): string {
  if (node.tag === "item") return printBindPattern(node.pattern);
  return `*${node.name === undefined ? "_" : printValueName(node.name.text)}`;
}

// Names and literals

function printValueName(text: string): string {
  if (peekOperator(text, 0) === text) return `operator ${text}`;
  return /^[a-z][_a-zA-Z0-9]*$/.test(text) ? text : `\`${escapeText(text)}\``;
}

function escapeText(text: string): string {
  return text
    .replaceAll(/[\\"`$]/g, (character) => `\\${character}`)
    .replaceAll("\n", "\\n")
    .replaceAll("\u0000", "\\x00");
}

function printLiteral(node: Literal): string {
  switch (node.tag) {
    case "int":
      return String(node.value);
    case "float":
      return printFloat(node.value);
    case "string":
      return `"${escapeText(node.value)}"`;
    case "char":
      return `."${escapeText(node.value)}"`;
  }
}

function printFloat(node: number): string {
  if (Number.isNaN(node)) return ".NaN";
  if (!Number.isFinite(node)) return node < 0 ? "-∞" : "∞";
  const text = Object.is(node, -0) ? "-0" : String(node);
  return /[.e]/.test(text) ? text : `${text}.0`;
}

// Expressions

/**
 * The precedence levels, from loosest to tightest. An expression needs parentheses in a position that requires a
 * tighter level than its own.
 */
type Precedence = "any" | "operator" | "operand" | "matched" | "annotatable" | "applied";

const precedenceLevels: readonly Precedence[] = [
  "any",
  "operator",
  "operand",
  "matched",
  "annotatable",
  "applied",
];

function printAtPrecedence(
  node: Expression,
  indent: string,
  requiredPrecedence: Precedence,
): string {
  const needsParentheses =
    precedenceLevels.indexOf(getPrecedence(node)) < precedenceLevels.indexOf(requiredPrecedence);
  if (node.tag !== "block" && !needsParentheses) return printExpression(node, indent);
  const inner = `${indent}   `;
  return node.tag === "block"
    ? `(\n${inner}${printStatements(node, inner)}\n)`
    : `(${printExpression(node, indent)})`;
}

function getPrecedence(node: Expression): Precedence {
  switch (node.tag) {
    case "lambda":
    case "if":
    case "match":
    case "ternary":
      return "any";
    case "apply":
      return node.style === "operator" ? "operator" : "applied";
    case "matches":
      return node.guard === undefined ? "operand" : "any";
    case "annotated":
      return "matched";
    default:
      return "applied";
  }
}

function printExpression(node: Expression, indent: string): string {
  switch (node.tag) {
    case "name":
      // An operator name goes in backticks, because a following `.` would otherwise become part of it.
      return peekOperator(node.name, 0) === node.name
        ? `\`${escapeText(node.name)}\``
        : printValueName(node.name);
    case "constructor":
      return node.name;
    case "literal":
      return printLiteral(node.literal);
    case "interpolation":
      return `"${node.parts
        .map((part) => {
          if (part.tag === "text") return escapeText(part.text);
          return `${part.tag === "string" ? "$" : "$."}{${printAtPrecedence(part.value, indent, "any")}}`;
        })
        .join("")}"`;
    case "apply":
      return printApply(node, indent);
    case "annotated":
      return `${printAtPrecedence(node.value, indent, "annotatable")}: ${printType(node.type)}`;
    case "matches":
      return printMatches(node, indent);
    case "ternary": {
      // A `matches` expression would consume a following `if` as its guard.
      const otherwise = printAtPrecedence(node.otherwise, indent, "operator");
      if (node.then === undefined)
        return `${printAtPrecedence(node.condition, indent, "any")} else ${otherwise}`;
      const then = printAtPrecedence(node.then, indent, "matched");
      const condition = printAtPrecedence(node.condition, indent, "operator");
      return `${then} if ${condition} else ${otherwise}`;
    }
    case "lambda":
      return `(${node.params.map(printBindPattern).join(", ")}) ->${printBody(node.body, indent)}`;
    case "if":
      return printIf(node, indent);
    case "match":
      return printMatch(node, indent);
    case "block":
      return printStatements(node, indent);
    default:
      return printCollection(node, indent);
  }
}

function printApply(node: Extract<Expression, { tag: "apply" }>, indent: string): string {
  const { fn, args, style, emptyParens } = node;
  const [first, second] = args;
  if (style === "operator" && fn.tag === "name" && first !== undefined && second !== undefined) {
    // As the left operand, a `matches` expression would consume a following `|` as part of its pattern.
    return `${printAtPrecedence(first, indent, "matched")} ${fn.name} ${printAtPrecedence(second, indent, "operand")}`;
  }
  if (style === "method" && first !== undefined) {
    const callee =
      fn.tag === "name" ? printValueName(fn.name) : `(${printAtPrecedence(fn, indent, "any")})`;
    return `${printAtPrecedence(first, indent, "applied")}.${callee}(${printArguments(args.slice(1), indent)})`;
  }
  return `${printAtPrecedence(fn, indent, "applied")}(${emptyParens ? "" : printArguments(args, indent)})`;
}

function printArguments(items: readonly Expression[], indent: string): string {
  return items.map((item) => printAtPrecedence(item, indent, "any")).join(", ");
}

function printMatches(node: Extract<Expression, { tag: "matches" }>, indent: string): string {
  const head = `${printAtPrecedence(node.value, indent, "operand")} matches ${printMatchPattern(node.pattern)}`;
  return node.guard === undefined
    ? head
    : `${head} if ${printAtPrecedence(node.guard, indent, "operator")}`;
}

function printIf(node: Extract<Expression, { tag: "if" }>, indent: string): string {
  const heads = node.branches.map(({ condition, body: then }, index) => {
    const word = index === 0 ? "if" : "elif";
    return `${word} ${printAtPrecedence(condition, indent, "annotatable")}:${printBody(then, indent)}`;
  });
  return [...heads, `else:${printBody(node.otherwise, indent)}`].join(`\n${indent}`);
}

function printMatch(node: Extract<Expression, { tag: "match" }>, indent: string): string {
  const inner = `${indent} `;
  const lines = node.branches.map((one) => `\n${inner}${printBranch(one, inner)}`);
  return `${node.kind} ${printAtPrecedence(node.scrutinee, indent, "annotatable")}:${lines.join("")}`;
}

function printBranch({ pattern, guard, body: then }: Branch, indent: string): string {
  const condition =
    guard === undefined ? "" : ` if ${printAtPrecedence(guard, indent, "annotatable")}`;
  return `case ${printMatchPattern(pattern)}${condition}:${printBody(then, indent)}`;
}

type Collection = Extract<
  Expression,
  { tag: "tuple" | "list" | "dict" | "list-comprehension" | "dict-comprehension" | "record" }
>;

function printCollection(node: Collection, indent: string): string {
  switch (node.tag) {
    case "tuple":
      return printTuple(node.items.map((item) => printAtPrecedence(item, indent, "any")));
    case "list":
      return `[${node.items
        .map(
          (item) =>
            (item.tag === "splice" ? "*" : "") + printAtPrecedence(item.value, indent, "any"),
        )
        .join(", ")}]`;
    case "dict":
      return `{${node.entries.map((entry) => printDictEntry(entry, indent)).join(", ")}}`;
    case "list-comprehension": {
      const element = (node.splice ? "*" : "") + printAtPrecedence(node.element, indent, "any");
      return `[${element} ${printComprehension(node, indent)}]`;
    }
    case "dict-comprehension":
      return `{${printDictEntry(node, indent)} ${printComprehension(node, indent)}}`;
    case "record":
      return printRecord(node, indent);
  }
}

function printDictEntry(
  { key, value: fieldValue }: { readonly key: Expression; readonly value: Expression },
  indent: string,
): string {
  return `${printAtPrecedence(key, indent, "annotatable")}: ${printAtPrecedence(fieldValue, indent, "annotatable")}`;
}

function printComprehension(
  node: Extract<Collection, { tag: "list-comprehension" | "dict-comprehension" }>,
  indent: string,
): string {
  const head = `for ${printBindPattern(node.pattern)} in ${printAtPrecedence(node.source, indent, "matched")}`;
  return node.condition === undefined
    ? head
    : `${head} if ${printAtPrecedence(node.condition, indent, "operator")}`;
}

function printRecord(node: Extract<Collection, { tag: "record" }>, indent: string): string {
  const items = node.fields.map(({ name, value: fieldValue }) => {
    const isShorthand = fieldValue.tag === "name" && fieldValue.name === name.text;
    const label = printValueName(name.text);
    return isShorthand
      ? label
      : `${label}: ${printAtPrecedence(fieldValue, indent, "annotatable")}`;
  });
  const base =
    node.base === undefined ? [] : [`.. ${printAtPrecedence(node.base, indent, "annotatable")}`];
  return `${node.constructor.text} { ${[...items, ...base].join(", ")} }`;
}
