import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { isRowExpression, type Rules } from "../../rules/rules.ts";
import { AdmissionError } from "../error.ts";
import { QueryFailure, type QuerySession } from "../session.ts";
import { quoteIdentifier } from "./catalog.ts";
import {
  admittedNames,
  type CheckedTable,
  enclose,
  hasColumn,
  type ScopedExpression,
} from "./expression-scope.ts";
import { mentions } from "./user-code.ts";

/**
 * Has the server parse an expression of the rules, and throws an `AdmissionError` if it is invalid or reads the
 * balance of its own row. Such an expression is evaluated once per batch, so it must not change when the balance does.
 */
export async function checkExpression(
  session: QuerySession,
  table: CheckedTable,
  check: Check,
): Promise<ScopedExpression> {
  const { subject, test } = check;
  const expression = await parseExpression(session, table, check);
  const [derived = []] = await session({
    text: derivedColumnsSql,
    values: [table.sql, table.balance.name],
  });
  const changing = [table.balance.name, ...derived.map(([name]) => name ?? "")];
  const columns = table.columns.filter(({ name, may }) => may.select && !changing.includes(name));
  const columnList = columns.map(({ name }) => quoteIdentifier(name)).join(", ");
  // Without its column `input`, the name would refer to the operation's.
  const hidesInput = expression.reads?.includes("input") && changing.includes("input");
  const condition = `${enclose(expression, hidesInput ? table : { ...table, columns })}${test}`;
  const stableQuery = `select from (select ${columnList} from ${table.sql}) as a where (${condition})`;
  if ((await findProblem(session, stableQuery)) === undefined) return expression;
  const names = changing.map((name) => quoteIdentifier(name)).join(" or ");
  throw new AdmissionError(
    "setup",
    `${subject} reads ${names}, which changes within a batch; compare the balance through atLeast or atMost, and use only other columns in SQL. For a total that rows share, write a limit that subtracts the sum of the other rows' balances in a subquery (see "Shared limits" in docs/admit/rules.md).`,
  );
}

/** Finds what an expression reads. A condition gets a column of `admitted` only if it is invalid without that column. */
async function parseExpression(
  session: QuerySession,
  table: CheckedTable,
  check: Check,
): Promise<ScopedExpression> {
  const { subject, sql, test, isCondition } = check;
  let problem: string | undefined;
  const mentioned = admittedNames.filter((name) => isCondition && mentions(sql, name));
  for (let count = 0; count <= mentioned.length; count += 1) {
    const expression = { sql, reads: mentioned.slice(0, count) };
    const query = `select from ${table.sql} as a where (${enclose(expression, table)}${test})`;
    problem = await findProblem(session, query);
    if (problem === undefined) return expression;
  }
  const message = `${subject} cannot be evaluated on ${table.sql}: ${problem}.`;
  throw new AdmissionError("setup", [message, ...listHints(table, check)].join(" "));
}

/** Returns whether `input` without a prefix means the operation's input anywhere in a valid condition, instead of a column. */
export async function readsBareInput(
  session: QuerySession,
  table: CheckedTable,
  sql: string,
): Promise<boolean> {
  if (hasColumn(table, "input")) return false;
  // The name is ambiguous unless a table of a subquery has it.
  const shadowed = `select (${sql}\n) from (select null as input, null as input) as yichus_input`;
  const condition = enclose({ sql: shadowed, reads: admittedNames }, table);
  const query = `select from ${table.sql} as a where (${condition} is true)`;
  return (await findProblem(session, query)) !== undefined;
}

function listHints(table: CheckedTable, { sql, isCondition }: Check): readonly string[] {
  const hints: string[] = [];
  if (admittedNames.some((name) => mentions(sql, name)) && !isCondition)
    hints.push("Only a condition can read the operation's input or name.");
  else if (mentions(sql, "input") && hasColumn(table, "input"))
    hints.push(
      'The table has a column "input"; write admitted.input for the input of the operation.',
    );
  if (mentions(sql, "operation") && isCondition)
    hints.push(
      "The name of the operation is admitted.operation; `operation` alone must be a column.",
    );
  if (sql.toLowerCase().includes(table.name.toLowerCase()))
    hints.push(
      "Name the row's columns without a schema, and pass columns to a function instead of the whole row.",
    );
  return hints;
}

/** An expression of the rules. `test` follows it to make a condition. */
type Check = {
  readonly subject: string;
  readonly sql: string;
  readonly test: string;
  readonly isCondition?: boolean;
};

export function listChecks(rules: Rules | undefined): readonly Check[] {
  const checks = [];
  for (const { name, limit, except } of rules?.bounds ?? []) {
    const subject = `The limit ${quoteInput(name)}`;
    if (isRowExpression(limit)) checks.push({ subject, sql: limit.sql, test: "::numeric > 0" });
    if (isRowExpression(except)) checks.push({ subject, sql: except.sql, test: " is true" });
  }
  for (const { name, sql } of rules?.conditions ?? [])
    checks.push({
      subject: `The condition ${quoteInput(name)}`,
      sql,
      test: " is true",
      isCondition: true,
    });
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
