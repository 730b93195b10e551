import type { Race, RaceStatement } from "@receipts/formats/solver/race.ts";
import { type Condition, readEqualities } from "./conditions.ts";
import {
  flattenNodes,
  getClause,
  isIdentifier,
  isToken,
  readSqlTree,
  type SqlNode,
  splitNodes,
} from "./sql-tree.ts";

/** One use of a table in a statement. */
export type TableReference = {
  /** The table's index in the result. */
  readonly table: number;
  /** `upsert` is an INSERT that may update, or a MERGE. */
  readonly action: "read" | "insert" | "upsert" | "update" | "delete";
  readonly conditions: readonly Condition[];
  /** Whether the query has a WHERE clause, which may have more than `conditions`. */
  readonly isFiltered: boolean;
  /** The columns on the left of a SET clause. */
  readonly assignedColumns: readonly number[];
  /** The columns that an UPDATE sets to a value that does not depend on the stored row. */
  readonly overwrittenColumns: readonly number[];
};

/** The rows that a statement can access, as far as its text shows. */
export type StatementAccess = {
  readonly references: readonly TableReference[];
  /** The keywords and names in the text, and `*` if it has one. */
  readonly words: ReadonlySet<string>;
  /** The literals and the values of the parameters. */
  readonly values: ReadonlySet<string>;
};

type Context = Pick<Race, "tables"> & Pick<RaceStatement, "parameters">;

const whereEnds = ["group", "order", "limit", "offset", "fetch", "for", "returning", "having"];

/** Returns the tables of a result that a statement names. Views, functions and triggers may access others. */
export function readStatementAccess(
  { text, parameters = [] }: RaceStatement,
  tables: Race["tables"],
): StatementAccess {
  const nodes = readSqlTree(text);
  const tokens = flattenNodes(nodes);
  const literals = tokens.filter(({ kind }) => kind === "value").map((token) => token.text);
  return {
    references: readReferences(nodes, { tables, parameters }, false),
    words: new Set(
      tokens.filter((token) => isToken(token, "*") || isIdentifier(token)).map(({ text }) => text),
    ),
    values: new Set([...literals, ...parameters.filter((value) => typeof value === "string")]),
  };
}

/** Reads the references of each query in `nodes` and of its subqueries. `isJoin` marks a join in parentheses. */
function readReferences(
  nodes: readonly SqlNode[],
  context: Context,
  isJoin: boolean,
): readonly TableReference[] {
  return splitNodes(nodes, ";", "union", "intersect", "except").flatMap((query) => {
    let isInFrom = isJoin && !isToken(query[0], "select", "with", "values");
    return query.flatMap((node, index) => {
      const previous = query[index - (isToken(query[index - 1], "only") ? 2 : 1)];
      const startsRelation =
        isToken(previous, "from", "join", "into", "update", "using", "table") ||
        (isInFrom && (previous === undefined || isToken(previous, ",")));
      if (isToken(node, "from", "where", "select", ...whereEnds)) isInFrom = node.text === "from";
      if (node.kind === "group") return readReferences(node.nodes, context, startsRelation);
      return (startsRelation && readReference(query, index, context)) || [];
    });
  });
}

function readReference(
  query: readonly SqlNode[],
  start: number,
  { tables, parameters }: Context,
): TableReference | undefined {
  const hasSchema = isToken(query[start + 1], ".");
  const nameIndex = start + (hasSchema ? 2 : 0);
  const name = query[nameIndex];
  if (!isIdentifier(name)) return undefined;
  const table = findTable(tables, hasSchema ? query[start]?.text : undefined, name.text);
  const columns = tables[table]?.columns;
  if (columns === undefined) return undefined;
  const alias = query[nameIndex + (isToken(query[nameIndex + 1], "as") ? 2 : 1)]?.text;
  const action = getAction(query, start);
  const isInsert = action === "insert" || action === "upsert";
  const where = isInsert ? [] : getClause(query, "where", [...whereEnds, "on"]);
  const conditions = readEqualities(where, parameters).flatMap(({ qualifier, column, values }) =>
    [undefined, name.text, alias].includes(qualifier) && columns.includes(column)
      ? { column: columns.indexOf(column), values }
      : [],
  );
  const assignments = splitNodes(getClause(query, "set", ["where", "returning"]), ",");
  const targets = flattenNodes(assignments.flatMap(([target]) => target ?? []));
  const isPlainUpdate = action === "update" && !query.some((node) => isToken(node, "from"));
  return {
    table,
    action,
    conditions,
    isFiltered: where.length > 0,
    assignedColumns:
      action === "read"
        ? []
        : targets.map(({ text }) => columns.indexOf(text)).filter((column) => column >= 0),
    overwrittenColumns: isPlainUpdate ? readOverwrittenColumns(assignments, columns) : [],
  };
}

/** Returns a table's index, or -1. A result leaves out the schema `public`, and does not record the search path. */
function findTable(tables: Race["tables"], schema: string | undefined, name: string): number {
  const fullName = schema === undefined || schema === "public" ? name : `${schema}.${name}`;
  const index = tables.findIndex((table) => table.name === fullName);
  if (index >= 0 || schema !== undefined) return index;
  return tables.findIndex((table) => table.name.endsWith(`.${name}`));
}

function getAction(query: readonly SqlNode[], start: number): TableReference["action"] {
  const [last, secondLast] = query
    .slice(Math.max(0, start - 3), start)
    .filter((node) => !isToken(node, "only"))
    .reverse();
  if (isToken(last, "update")) return "update";
  if (isToken(secondLast, "delete")) return "delete";
  if (!isToken(last, "into")) return "read";
  const mayUpdate = query.slice(start).some((node) => isToken(node, "update", "delete"));
  return mayUpdate ? "upsert" : "insert";
}

function readOverwrittenColumns(
  assignments: readonly (readonly SqlNode[])[],
  columns: readonly string[],
): readonly number[] {
  return assignments.flatMap(([target, operator, ...expression]) => {
    const readsRow = flattenNodes(expression).some(
      (node) => isToken(node, "select") || (isIdentifier(node) && columns.includes(node.text)),
    );
    const column = isIdentifier(target) ? columns.indexOf(target.text) : -1;
    return column < 0 || readsRow || !isToken(operator, "=") ? [] : column;
  });
}
