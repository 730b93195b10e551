import type { RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import { isIdentifier, isToken, type SqlNode, splitNodes } from "./sql-tree.ts";

/** A requirement that a column equals one of some values. */
export type Equality = {
  readonly qualifier: string | undefined;
  readonly column: string;
  readonly values: readonly string[];
};

/** An equality whose column is given by its index in a table. */
export type Condition = { readonly column: number; readonly values: readonly string[] };

export type Row = readonly RaceValue[];

type Parameters = RaceStatement["parameters"];

/** Returns the equalities that every row selected by a WHERE clause satisfies. Other conditions are left out. */
export function readEqualities(
  clause: readonly SqlNode[],
  parameters: Parameters,
): readonly Equality[] {
  if (clause.some((node) => isToken(node, "or", "case", "select"))) return [];
  return splitNodes(clause, "and").flatMap((term) => {
    const [first] = term;
    if (term.length === 1 && first?.kind === "group")
      return readEqualities(first.nodes, parameters);
    const [left = [], right = [], extra] = splitNodes(term, "=", "in");
    if (extra !== undefined) return [];
    return readEquality(left, right, parameters) ?? readEquality(right, left, parameters) ?? [];
  });
}

/** Returns false only if a row certainly fails one of the conditions. */
export function mayMatch(conditions: readonly Condition[], row: Row): boolean {
  return conditions.every(({ column, values }) =>
    values.some((value) => mayEqual(value, row[column] ?? null)),
  );
}

/** Returns false only if no row can satisfy both lists of conditions. */
export function mayIntersect(one: readonly Condition[], other: readonly Condition[]): boolean {
  return one.every(({ column, values }) =>
    other.every(
      (condition) =>
        condition.column !== column ||
        condition.values.some((value) => values.some((candidate) => mayEqual(candidate, value))),
    ),
  );
}

function readEquality(
  reference: readonly SqlNode[],
  operand: readonly SqlNode[],
  parameters: Parameters,
): Equality | undefined {
  const isPath = reference.every((node, index) =>
    index % 2 === 0 ? isIdentifier(node) : isToken(node, "."),
  );
  const column = reference.at(-1);
  if (!isPath || !isIdentifier(column)) return undefined;
  const [list] = operand;
  const items =
    operand.length === 1 && list?.kind === "group" ? splitNodes(list.nodes, ",") : [operand];
  const values = items.map((item) => readValue(item, parameters));
  if (!values.every((value) => value !== undefined)) return undefined;
  return { qualifier: reference.at(-3)?.text, column: column.text, values };
}

/** Returns the value of a literal or a parameter, which may have a cast. */
function readValue(
  [node, ...cast]: readonly SqlNode[],
  parameters: Parameters,
): string | undefined {
  const isCast = cast.length === 3 && isToken(cast[0], ":") && isToken(cast[1], ":");
  if (node === undefined || (cast.length > 0 && !isCast)) return undefined;
  if (node.kind === "value" || isToken(node, "true", "false")) return node.text;
  const value = node.kind === "parameter" && parameters?.[Number(node.text.slice(1)) - 1];
  return typeof value === "string" ? value : undefined;
}

/** Matches a value that a client may write differently from PostgreSQL: a date, a time, bytes, JSON or an array. */
const freeFormatPattern = /^(?:\d{4}-\d\d-\d\d|\d+:\d\d|\\x|["[{])/;

function mayEqual(written: string, stored: RaceValue): boolean {
  if (typeof stored !== "string") return stored !== null;
  if (freeFormatPattern.test(written) || freeFormatPattern.test(stored)) return true;
  if (stored === "t" || stored === "f") return /^(?:t|y|on|1)/i.test(written) === (stored === "t");
  const normalize = (value: string) =>
    /^-?\d+\.\d+$/.test(value)
      ? String(Number(value))
      : value.trim().toLowerCase().replace(/\b-/g, "");
  return normalize(written) === normalize(stored);
}
