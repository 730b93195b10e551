import type {
  Binding,
  CoreBranch,
  CoreListItem,
  CorePattern,
  CoreStringPart,
  Expr,
  Guard,
  LocalId,
  Parameter,
  ResolvedPackage,
  TopLevel,
  TypeDeclaration,
} from "../tree/core.ts";
import type { Literal } from "../tree/syntax.ts";
import type { BoundVariable, Kind, Type } from "../tree/type.ts";
import { predef } from "../tree/type.ts";

/**
 * Prints the core tree as S-expressions, for tests. Locals with the same name are numbered `x`, `x.2`, ... in order of
 * appearance. `@x` is a value of this package, and `^x` is a value of Predef.
 */
type CorePrinter = {
  readonly value: (value: TopLevel) => string;
  readonly type: (type: TypeDeclaration) => string;
};

export function createCorePrinter({ name: owner }: ResolvedPackage): CorePrinter {
  return { value: (value) => formatValue(owner, value), type: formatTypeDeclaration };
}

type Names = { readonly owner: string; readonly ids: Map<string, LocalId[]> };

function formatValue(owner: string, value: TopLevel): string {
  if (value.tag === "external") return `${value.name} : ${formatType(value.type)}`;
  const marks = [value.recursive ? "rec" : "", value.broken ? "broken" : ""].filter(Boolean);
  const head = [...marks, value.name].join(" ");
  return `${head} = ${formatExpr({ owner, ids: new Map() }, value.value)}`;
}

function formatSExpression(...parts: readonly string[]): string {
  return `(${parts.filter((part) => part !== "").join(" ")})`;
}

function formatLocal(names: Names, { id, name }: { readonly id: LocalId; readonly name: string }) {
  const ids = names.ids.get(name) ?? [];
  if (!ids.includes(id)) ids.push(id);
  names.ids.set(name, ids);
  const index = ids.indexOf(id);
  return index === 0 ? name : `${name}.${index + 1}`;
}

function formatGlobal(names: Names, owner: string, name: string): string {
  if (owner === names.owner) return `@${name}`;
  return owner === predef ? `^${name}` : `${owner}::${name}`;
}

function formatExpr(names: Names, node: Expr): string {
  const format = (it: Expr): string => formatExpr(names, it);
  switch (node.tag) {
    case "local":
      return formatLocal(names, node);
    case "global":
      return formatGlobal(names, node.package, node.name);
    case "constructor":
      return node.ref.name;
    case "literal":
      return formatLiteral(node.literal);
    case "lambda": {
      const params = node.params.map((param) => formatParameter(names, param));
      return formatSExpression("fn", formatSExpression(...params), format(node.body));
    }
    case "apply":
      return formatSExpression(format(node.fn), ...node.args.map(format));
    case "block":
      return formatSExpression(
        "let",
        ...node.bindings.map((it) => formatBinding(names, it)),
        format(node.body),
      );
    case "list":
      return `[${node.items.map(({ tag, value }) => (tag === "item" ? "" : "*") + format(value)).join(" ")}]`;
    case "match":
      return formatSExpression(
        node.origin,
        format(node.scrutinee),
        ...node.branches.map((branch) => formatBranch(names, branch)),
      );
    case "annotate":
      return formatSExpression(":", format(node.value), formatType(node.type));
    case "generic":
      return formatSExpression("forall", `[${formatVariables(node.vars)}]`, format(node.body));
  }
}

function formatParameter(names: Names, { local, type }: Parameter): string {
  const name = formatLocal(names, local);
  return type === undefined ? name : `${name}:${formatType(type)}`;
}

function formatBinding(names: Names, { local, value, recursive }: Binding): string {
  // A recursive value refers to its own name, so the name must be numbered first.
  const name = recursive ? formatLocal(names, local) : "";
  const text = formatExpr(names, value);
  return formatSExpression(recursive ? `rec ${name}` : formatLocal(names, local), text);
}

function formatBranch(names: Names, { pattern, guard, body }: CoreBranch): string {
  const left = formatPattern(names, pattern);
  const guardText = guard === undefined ? "" : `if ${formatGuard(names, guard)}`;
  return formatSExpression(left, guardText, formatExpr(names, body));
}

function formatGuard(names: Names, guard: Guard): string {
  if (guard.tag === "condition") return formatExpr(names, guard.condition);
  const value = formatExpr(names, guard.value);
  const pattern = formatPattern(names, guard.pattern);
  const inner = guard.guard === undefined ? "" : `if ${formatGuard(names, guard.guard)}`;
  return formatSExpression("whole", value, pattern, inner);
}

function formatPattern(names: Names, pattern: CorePattern): string {
  const format = (it: CorePattern): string => formatPattern(names, it);
  switch (pattern.tag) {
    case "wildcard":
      return "_";
    case "bind":
      return formatLocal(names, pattern.local);
    case "literal":
      return formatLiteral(pattern.literal);
    case "constructor":
      return pattern.args.length === 0
        ? pattern.ref.name
        : formatSExpression(pattern.ref.name, ...pattern.args.map(format));
    case "list":
      return `[${pattern.items.map((it) => formatItem(names, it)).join(" ")}]`;
    case "string":
      return formatSExpression("string", ...pattern.parts.map((it) => formatStringPart(names, it)));
    case "as":
      return formatSExpression(format(pattern.pattern), "as", formatLocal(names, pattern.local));
    case "union":
      return formatSExpression(pattern.alternatives.map(format).join(" | "));
    case "annotated":
      return formatSExpression(":", format(pattern.pattern), formatType(pattern.type));
  }
}

function formatItem(names: Names, item: CoreListItem): string {
  if (item.tag === "item") return formatPattern(names, item.pattern);
  return `*${item.local === undefined ? "_" : formatLocal(names, item.local)}`;
}

function formatStringPart(names: Names, part: CoreStringPart): string {
  if (part.tag === "text") return JSON.stringify(part.text);
  const sign = part.tag === "glob" ? "$" : "$.";
  return `${sign}${part.local === undefined ? "_" : formatLocal(names, part.local)}`;
}

function formatLiteral(literal: Literal): string {
  switch (literal.tag) {
    case "int":
    case "float":
      return `${literal.value}`;
    case "string":
      return JSON.stringify(literal.value);
    case "char":
      return `.${JSON.stringify(literal.value)}`;
  }
}

function formatType(type: Type): string {
  switch (type.tag) {
    case "variable":
      return type.name;
    case "constant":
      return type.name;
    case "apply": {
      const args: string[] = [];
      let head: Type = type;
      for (; head.tag === "apply"; head = head.fn) args.unshift(formatType(head.argument));
      return `${formatType(head)}[${args.join(", ")}]`;
    }
    case "forall":
    case "exists":
      return `${type.tag} ${formatVariables(type.vars)}. ${formatType(type.body)}`;
    case "skolem":
    case "meta":
      throw new Error(`resolve made a ${type.tag}`);
  }
}

function formatVariables(vars: readonly BoundVariable[]): string {
  return vars.map(({ name, kind }) => name + formatKindSuffix(kind)).join(" ");
}

function formatKindSuffix(kind: Kind | undefined): string {
  return kind === undefined || kind.tag === "star" ? "" : `: ${formatKind(kind)}`;
}

function formatKind(kind: Kind): string {
  if (kind.tag === "star") return "*";
  const sign = { co: "+", contra: "-", phantom: "0", invariant: "" }[kind.variance];
  return `${sign}${formatKind(kind.argument)} -> ${formatKind(kind.result)}`;
}

function formatTypeDeclaration({ name, params, body }: TypeDeclaration): string {
  const listed = params.map(
    (param) => `${param.variance ?? ""}${param.name}${formatKindSuffix(param.kind)}`,
  );
  const head = `${name}[${listed.join(" ")}]`;
  if (body.tag === "external") return `${head} external`;
  if (body.tag === "alias") return `${head} = ${formatType(body.type)}`;
  const constructors = body.constructors.map((it) => {
    const existentialNames = it.existentials.map((param) => param.name).join(" ");
    const fields = it.fields.map((field) => {
      const defaultText = field.default === undefined ? "" : ` = @${field.default.name}`;
      return `${field.name}: ${formatType(field.type)}${defaultText}`;
    });
    return `${it.name}${existentialNames === "" ? "" : `[${existentialNames}]`}(${fields.join(", ")})`;
  });
  return `${head} ${constructors.join(" | ")}`;
}
