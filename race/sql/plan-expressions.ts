import { unquoteName } from "./tokens.ts";

// These functions read expressions as EXPLAIN prints them: constants are folded, keywords are in upper case, and each
// operation is in parentheses. Any other form restricts nothing.

/** The types whose constants are compared. Two of their values are equal only if they print the same. */
export type KeyType = "integer" | "text" | "uuid";

type TableColumn = {
  readonly name: string;
  readonly keyType: KeyType | null;
  readonly isExact: boolean;
};

const quotedPattern = /'(?:[^']|'')*'|"(?:[^"]|"")*"/g;
const name = `(?:[a-z_][a-z0-9_]*|"(?:[^"]|"")*")`;
const columnPattern = new RegExp(String.raw`^(${name})\.(${name})$`);

/** Matches the parts of a condition that cannot raise an error, after `maskQuoted`. */
const harmlessPattern = new RegExp(
  [
    String.raw`'_*'::[a-z0-9_ ."]+(?:\(\d+(?:,\d+)?\)(?: with(?:out)? time zone)?)?(?:\[\])?`,
    String.raw`::text(?:\[\])?(?![\w.])|\bnow\(\)|\$\d+|\(InitPlan \d+\)\.col\d+`,
    String.raw`${name}\.${name}(?![\w(])|\b\d+(?:\.\d+)?\b| (?:<>|[<>]=?|=)(?= )`,
    String.raw`\b(?:AND|OR|NOT|IS|NULL|TRUE|FALSE|ANY|ALL|DISTINCT|FROM|CURRENT_TIMESTAMP|true|false)\b|[() ]`,
  ].join("|"),
  "g",
);

const typeNamePatterns: Readonly<Record<KeyType, RegExp>> = {
  integer: /^(?:smallint|integer|bigint)$/,
  text: /^(?:text|character varying(?:\(\d+\))?)$/,
  uuid: /^uuid$/,
};

/** Matches the expressions that never return the same value twice. */
const generatorPattern =
  /^(?:nextval\('[^']*'(?:::regclass)?\)|(?:\w+\.)?(?:gen_random_uuid|uuid_generate_v4|uuidv[47])\(\))$/;

/** Returns whether a condition only compares columns and constants, so that no row can make it raise an error. */
export function isHarmless(condition: string | undefined): boolean {
  return maskQuoted(condition ?? "").replace(harmlessPattern, "") === "";
}

/** Returns the names of the functions that an expression calls. */
export function getCalledNames(expression: string): readonly string[] {
  return [
    ...expression
      .replace(quotedPattern, (q) => (q[0] === "'" ? "''" : q))
      .matchAll(/("(?:[^"]|"")*"|\w+)\(/g),
  ].map(([, called = ""]) => unquoteName(called).toLowerCase());
}

/** Returns the columns that a scan's filter restricts, each with the values that it allows. */
export function readFilter<Column extends TableColumn>(
  filter: string | undefined,
  alias: string,
  columns: readonly Column[],
): readonly (readonly [Column, readonly string[]])[] {
  // An error can come from a row that another condition excludes.
  if (filter === undefined || !isHarmless(filter)) return [];
  const conjuncts = splitOperands(filter, " AND ");
  const equations = (conjuncts.length > 1 ? conjuncts : [filter])
    .map((conjunct) => splitOperands(conjunct, " = "))
    .filter((operands) => operands.length === 2)
    .flatMap((operands) => [operands, operands.toReversed()]);
  return equations.flatMap(([left = "", right = ""]) => {
    const column = readColumn(left, alias, columns);
    const values = column?.keyType ? readValues(right, column.keyType) : undefined;
    return column && values ? [[column, values] as const] : [];
  });
}

/** Returns the column that an expression such as `t.id` or `(t.name)::text` refers to. */
export function readColumn<Column extends TableColumn>(
  expression: string,
  alias: string,
  columns: readonly Column[],
): Column | undefined {
  const uncast = /^\((.*)\)::text$/s.exec(expression)?.[1];
  const [, qualifier = "", columnName = ""] = columnPattern.exec(uncast ?? expression) ?? [];
  const column = columns.find((candidate) => candidate.name === unquoteName(columnName));
  const keepsValue = uncast === undefined || column?.keyType === "text";
  return unquoteName(qualifier) === alias && keepsValue ? column : undefined;
}

/** Returns the value of a constant such as `5` or `'ana'::text`. */
export function readConstant(expression: string, type: KeyType): string | undefined {
  if (/^\d+$/.test(expression)) return type === "integer" ? expression : undefined;
  const [, value, typeName = ""] = /^'((?:[^']|'')*)'::(.*)$/s.exec(expression) ?? [];
  // The proxy records a binary parameter of an undeclared type in hexadecimal, which is not its value as text.
  if (value?.includes("\\x")) return undefined;
  // A client may have declared the parameter as `character`, whose comparisons ignore trailing spaces.
  return typeNamePatterns[type].test(typeName) ? value?.replaceAll("''", "'").trimEnd() : undefined;
}

export function isGeneratorCall(expression: string): boolean {
  return generatorPattern.test(expression);
}

/** Returns whether an expression only adds, subtracts and multiplies integers and columns of exact types. */
export function isExactExpression(expression: string, columns: readonly TableColumn[]): boolean {
  const isExactColumn = (operand: string) => {
    const matches = columns.filter((column) => [column.name, `"${column.name}"`].includes(operand));
    return matches.length > 0 && matches.every(({ isExact }) => isExact);
  };
  return (
    getCalledNames(expression).length === 0 &&
    !/'|\.\*/.test(maskQuoted(expression)) &&
    expression
      .replace(/(?:\b[a-z_]\w*|"\w+")\./g, "")
      .split(/[-+*() ]+/)
      .every((operand) => /^\d*$/.test(operand) || isExactColumn(operand))
  );
}

/** Replaces by 0 the aggregates that do not depend on the order of their input, provided that it is exact. */
export function omitExactAggregates(text: string, isExact: (argument: string) => boolean): string {
  return text.replace(
    /\b(?:sum|avg|min|max)\(((?:[^()]|\([^()]*\))*)\)/g,
    (call, argument: string) => (isExact(argument) ? "0" : call),
  );
}

/** Replaces by 0 the aggregates of plain columns that raise no error. */
export function omitHarmlessAggregates(condition: string): string {
  return condition.replace(/\b(?:count|sum|min|max)\([^()]*\)/g, "0");
}

export function omitSortOrder(sortKey: string): string {
  return sortKey.replace(/(?: DESC)?(?: NULLS (?:FIRST|LAST))?$/, "");
}

/** Returns the values of a constant, or of a list such as `ANY ('{1,2}'::integer[])`. */
function readValues(expression: string, type: KeyType): readonly string[] | undefined {
  const [, list, typeName = ""] =
    /^ANY \('\{([\w,.@-]+)\}'::([a-z ]+)\[\]\)$/.exec(expression) ?? [];
  if (list !== undefined)
    return typeNamePatterns[type].test(typeName) ? list.split(",") : undefined;
  const value = readConstant(expression, type);
  return value === undefined ? undefined : [value];
}

/** Splits `(a OP b OP c)` into its operands. Returns no operands for an expression of another form. */
function splitOperands(expression: string, operator: string): readonly string[] {
  const masked = maskQuoted(expression);
  if (!masked.startsWith("(")) return [];
  const operands: string[] = [];
  for (let [offset, depth, start] = [0, 0, 1]; offset < masked.length; offset += 1) {
    if (masked[offset] === "(") depth += 1;
    else if (masked[offset] === ")") depth -= 1;
    if (depth === 0)
      return offset === masked.length - 1 ? [...operands, expression.slice(start, offset)] : [];
    if (depth > 1 || !masked.startsWith(operator, offset)) continue;
    operands.push(expression.slice(start, offset));
    start = offset + operator.length;
  }
  return [];
}

/** Replaces the content of strings and quoted names by underscores, which keeps all offsets. */
function maskQuoted(expression: string): string {
  return expression.replace(
    quotedPattern,
    (quoted) => `${quoted[0]}${"_".repeat(quoted.length - 2)}${quoted[0]}`,
  );
}
