import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { isRowBound, isRowExpression, type Rules } from "../../rules/rules.ts";
import { AdmissionError } from "../error.ts";
import { QueryFailure, type QuerySession, type SqlStatement } from "../session.ts";
import { type CatalogColumn, quoteIdentifier } from "./catalog.ts";
import { findReads, inspectInTransaction } from "./reach.ts";
import { expandCode, hasRelativeTime } from "./user-code.ts";

/** The SQL expressions of JSON rules, over the columns of the row `a`. */
export type RowExpressions = {
  /**
   * One entry per bound that depends on the row, in the order of the rules. `limit` is a `numeric` in minor units,
   * rounded towards the stricter side; it may be NULL, NaN or infinite. `isExempt` is a `boolean` that is never NULL.
   */
  readonly bounds: readonly {
    readonly limit: string;
    readonly isExempt: string;
    /** Whether the limit names a table or calls a function of the user. */
    readonly isShared: boolean;
  }[];
  /** One `boolean` per condition, in the order of the rules. It is never NULL. */
  readonly conditions: readonly string[];
  /** All expressions as the user wrote them. It is empty if there are none. */
  readonly source: string;
  /** Whether a statement with the expressions may be prepared. */
  readonly isPreparable: boolean;
  /** Whether an expression may read a clock that advances during a wait for a lock. */
  readonly readsClock: boolean;
  /** A query with every expression, which names the table only if an expression does. It is planned, but never run. */
  readonly probe: SqlStatement;
};

/** Returns the expressions as further items of a select list: each bound's limit and exemption, then the conditions. */
export function formatSelectItems({ bounds, conditions }: RowExpressions): string {
  return [...bounds.flatMap(({ limit, isExempt }) => [limit, isExempt]), ...conditions]
    .map((expression) => `, (${expression})::text`)
    .join("");
}

type CheckedTable = {
  readonly name: string;
  readonly sql: string;
  readonly columns: readonly CatalogColumn[];
  readonly balance: CatalogColumn;
  readonly scale: number;
};

/** Checks the expressions of the rules as `checkExpressions` does, and returns them as SQL for a batch. */
export async function prepareRowExpressions(
  session: QuerySession,
  table: CheckedTable,
  rules: Rules | undefined,
): Promise<RowExpressions> {
  const checks = listChecks(rules);
  await checkExpressions(session, table, checks);
  const toBoolean = (sql: string) => `(${enclose(sql, table)} is true)`;
  const createProbe = (expressions: readonly { readonly sql: string }[]) => {
    const items = expressions.map(({ sql }) => enclose(sql, table));
    return { text: `select ${items} from (select (null::${table.sql}).* offset 0) as a` };
  };
  const bounds = [];
  for (const { kind, limit, except } of (rules?.bounds ?? []).filter(isRowBound)) {
    const round = kind === "at_least" ? "ceil" : "floor";
    bounds.push({
      limit: isRowExpression(limit)
        ? `${round}(${await toNumeric(session, table, limit.sql)} * ${10n ** BigInt(table.scale)})`
        : `(${limit})::numeric`,
      isExempt: isRowExpression(except) ? toBoolean(except.sql) : "false",
      isShared: isRowExpression(limit) && (await mayReadOtherRows(session, createProbe([limit]))),
    });
  }
  const source = checks.map(({ sql }) => sql).join("\n");
  const code = source === "" ? "" : await expandCode(session, source);
  return {
    probe: createProbe(checks),
    bounds,
    conditions: (rules?.conditions ?? []).map(({ sql }) => toBoolean(sql)),
    source,
    isPreparable: !hasRelativeTime(code),
    readsClock: /clock_timestamp|statement_timestamp|timeofday/i.test(code),
  };
}

/** Puts an expression in parentheses, within which the table's name refers to the row `a`. */
function enclose(sql: string, { name, columns }: CheckedTable): string {
  // The line break ends a comment in the expression.
  const enclosed = `(${sql}\n)`;
  const text = sql.toLowerCase().replaceAll(/["\s]/g, "");
  const mentions = (word: string) => text.includes(word.toLowerCase().replaceAll(/["\s]/g, ""));
  if (name === "a" || !mentions(`${name}.`)) return enclosed;
  const items = columns
    .filter((column) => column.may.select && mentions(column.name))
    .map((column) => `a.${quoteIdentifier(column.name)}`);
  return `(select ${enclosed} from (select ${items.join(", ")}) as ${quoteIdentifier(name)})`;
}

/** Casts an expression to `numeric`. A direct cast would round a `real` to six digits, in either direction. */
async function toNumeric(session: QuerySession, table: CheckedTable, sql: string): Promise<string> {
  const value = enclose(sql, table);
  const [rows] = await session({
    text: `select pg_typeof((select ${value} from ${table.sql} as a limit $1))::text`,
    values: ["0"],
  });
  return rows?.[0]?.[0] === "real" ? `${value}::text::numeric` : `${value}::numeric`;
}

async function mayReadOtherRows(session: QuerySession, probe: SqlStatement): Promise<boolean> {
  const { relations, functions } = await inspectInTransaction(session, () =>
    findReads(session, probe),
  );
  return relations.length + functions.length > 0;
}

/**
 * Has the server parse each expression of the rules, and throws an `AdmissionError` if one is invalid or reads the
 * balance of its own row. Such an expression is evaluated once per batch, so it must not change when the balance does.
 */
async function checkExpressions(
  session: QuerySession,
  table: CheckedTable,
  checks: readonly Check[],
): Promise<void> {
  if (checks.length === 0) return;
  const [derived = []] = await session({
    text: derivedColumnsSql,
    values: [table.sql, table.balance.name],
  });
  const changing = [table.balance.name, ...derived.map(([name]) => name ?? "")];
  const columns = table.columns.filter(({ name, may }) => may.select && !changing.includes(name));
  const columnList = columns.map(({ name }) => quoteIdentifier(name)).join(", ");
  const stableRows = `(select ${columnList} from ${table.sql})`;
  for (const { subject, sql, test } of checks) {
    const query = `select from ${table.sql} as a where (${enclose(sql, table)}${test})`;
    const problem = await findProblem(session, query);
    if (problem !== undefined) {
      const hint = sql.toLowerCase().includes(table.name.toLowerCase())
        ? " Name the row's columns without a schema, and pass columns to a function instead of the whole row."
        : "";
      const message = `${subject} cannot be evaluated on ${table.sql}: ${problem}.${hint}`;
      throw new AdmissionError("setup", message);
    }
    const condition = `${enclose(sql, { ...table, columns })}${test}`;
    const stableQuery = `select from ${stableRows} as a where (${condition})`;
    if ((await findProblem(session, stableQuery)) === undefined) continue;
    const names = changing.map((name) => quoteIdentifier(name)).join(" or ");
    throw new AdmissionError(
      "setup",
      `${subject} reads ${names}, which changes within a batch; compare the balance through atLeast or atMost, and use only other columns in SQL. For a total that rows share, write a limit that subtracts the sum of the other rows' balances in a subquery (see "Shared limits" in docs/admit/rules.md).`,
    );
  }
}

/** An expression of the rules. `test` follows it to make a condition. */
type Check = { readonly subject: string; readonly sql: string; readonly test: string };

export function listChecks(rules: Rules | undefined): readonly Check[] {
  const checks = [];
  for (const { name, limit, except } of rules?.bounds ?? []) {
    const subject = `The limit ${quoteInput(name)}`;
    if (isRowExpression(limit)) checks.push({ subject, sql: limit.sql, test: "::numeric > 0" });
    if (isRowExpression(except)) checks.push({ subject, sql: except.sql, test: " is true" });
  }
  for (const { name, sql } of rules?.conditions ?? [])
    checks.push({ subject: `The condition ${quoteInput(name)}`, sql, test: " is true" });
  return checks;
}

/** Selects the generated columns that are computed from a column. */
const derivedColumnsSql = `
select g.attname::text
from pg_attribute b
join pg_depend d on d.refclassid = 'pg_class'::regclass and d.refobjid = b.attrelid and d.refobjsubid = b.attnum
join pg_attrdef e on d.classid = 'pg_attrdef'::regclass and e.oid = d.objid
join pg_attribute g on g.attrelid = e.adrelid and g.attnum = e.adnum
where b.attrelid = $1::regclass and b.attname = $2 and g.attgenerated <> '' and g.attnum <> b.attnum
order by g.attnum`;

/**
 * Returns the server's message if it rejects the query. A `where` clause allows no aggregate, window or
 * set-returning function, and a statement with a parameter cannot contain a second statement.
 */
async function findProblem(session: QuerySession, query: string): Promise<string | undefined> {
  try {
    await session({ text: `${query} limit $1`, values: ["0"] });
    return undefined;
  } catch (error) {
    // The classes are "feature not supported", "data exception" and "syntax error or access rule violation".
    if (error instanceof QueryFailure && /^(?:0A|22|42)/.test(error.sqlState ?? ""))
      return error.message;
    throw error;
  }
}
