import { isRowBound, isRowExpression, type RowCondition, type Rules } from "../../rules/rules.ts";
import type { QuerySession, SqlStatement } from "../session.ts";
import { checkExpression, listChecks } from "./check-expressions.ts";
import {
  type AdmittedValues,
  type CheckedTable,
  enclose,
  type ScopedExpression,
} from "./expression-scope.ts";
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
  /** One `boolean` per condition, in the order of the rules. It is never NULL, and is `true` for the `inputConditions`. */
  readonly conditions: readonly string[];
  /** The conditions that read the operation's input or name, and so have a value for each leg instead of each row. */
  readonly inputConditions: readonly InputCondition[];
  /** All expressions as the user wrote them. It is empty if there are none. */
  readonly source: string;
  /** Whether a statement with the expressions may be prepared. */
  readonly isPreparable: boolean;
  /** Whether an expression may read a clock that advances during a wait for a lock. */
  readonly readsClock: boolean;
  /** A query with every expression, which names the table only if an expression does. It is planned, but never run. */
  readonly probe: SqlStatement;
};

type InputCondition = RowCondition & {
  /** Its position among all conditions. */
  readonly index: number;
  /** Returns a `boolean` that is never NULL. */
  readonly format: (values: AdmittedValues) => string;
};

/** Returns the expressions as further items of a select list: each bound's limit and exemption, then the conditions. */
export function formatSelectItems({ bounds, conditions }: RowExpressions): string {
  return [...bounds.flatMap(({ limit, isExempt }) => [limit, isExempt]), ...conditions]
    .map((expression) => `, (${expression})::text`)
    .join("");
}

/** Checks the expressions of the rules as `checkExpression` does, and returns them as SQL for a batch. */
export async function prepareRowExpressions(
  session: QuerySession,
  table: CheckedTable,
  rules: Rules | undefined,
): Promise<RowExpressions> {
  const checks: ScopedExpression[] = [];
  for (const check of listChecks(rules)) checks.push(await checkExpression(session, table, check));
  const toBoolean = (expression: ScopedExpression, values?: AdmittedValues) =>
    `(${enclose(expression, table, values)} is true)`;
  const createProbe = (expressions: readonly ScopedExpression[]) => {
    const items = expressions.map((each) => enclose(each, table));
    return { text: `select ${items} from (select (null::${table.sql}).* offset 0) as a` };
  };
  const bounds = [];
  for (const { kind, limit, except } of (rules?.bounds ?? []).filter(isRowBound)) {
    const round = kind === "at_least" ? "ceil" : "floor";
    bounds.push({
      limit: isRowExpression(limit)
        ? `${round}(${await toNumeric(session, table, limit.sql)} * ${10n ** BigInt(table.scale)})`
        : `(${limit})::numeric`,
      isExempt: isRowExpression(except) ? toBoolean(except) : "false",
      isShared: isRowExpression(limit) && (await mayReadOtherRows(session, createProbe([limit]))),
    });
  }
  const source = checks.map(({ sql }) => sql).join("\n");
  const code = source === "" ? "" : await expandCode(session, source);
  const conditions = (rules?.conditions ?? []).map((condition, index) => {
    const reads = checks.find(({ sql }) => sql === condition.sql)?.reads ?? [];
    return { ...condition, index, reads };
  });
  return {
    probe: createProbe(checks),
    bounds,
    conditions: conditions.map((each) => (each.reads.length > 0 ? "true" : toBoolean(each))),
    inputConditions: conditions
      .filter(({ reads }) => reads.length > 0)
      .map((each) => ({ ...each, format: (values) => toBoolean(each, values) })),
    source,
    isPreparable: !hasRelativeTime(code),
    readsClock: /clock_timestamp|statement_timestamp|timeofday/i.test(code),
  };
}

/** Casts an expression to `numeric`. A direct cast would round a `real` to six digits, in either direction. */
async function toNumeric(session: QuerySession, table: CheckedTable, sql: string): Promise<string> {
  const value = enclose({ sql }, table);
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
