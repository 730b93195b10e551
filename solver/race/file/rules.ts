import { RaceProblem } from "../problem.ts";
import type { RuleChecker } from "../race-level.ts";
import { isServerError, type ObserverClient } from "../run/session.ts";
import { fillPlaceholders, findName, type TypedValue } from "./placeholders.ts";
import type { RaceFile } from "./race-file.ts";
import { type ColumnValues, getColumnValue } from "./transaction-call.ts";

export type FileRuleChecker = {
  readonly checkRules: RuleChecker;
  /** Returns the indexes of the rules that returned no row or null in the last check. */
  readonly getInconclusiveRules: () => readonly number[];
  /** Returns a note for each rule that has only ever returned null. */
  readonly getNotes: () => readonly string[];
};

/**
 * Creates a checker for a race file's rules, which are SQL queries. As with a CHECK constraint, a rule is broken if
 * any row is false, but not if it is null. `onRead` receives a rule's index and the oids of the relations that it read.
 */
export function createFileRuleChecker(
  observer: ObserverClient,
  transactionNames: readonly string[],
  rules: RaceFile["rules"],
  onRead?: (ruleIndex: number, relations: readonly number[]) => void,
): FileRuleChecker {
  const hasNonNullResult = rules.map(() => false);
  /**
   * The values that each transaction read the last time that it succeeded. When a transaction fails, its placeholders
   * become null, and these values supply the SQL types of those nulls.
   */
  const lastValues = new Map<number, ColumnValues>();
  let inconclusiveRules: number[] = [];
  const checkRules: RuleChecker = async ({ ended: callOutcomes }) => {
    inconclusiveRules = [];
    const getValueReadBy = (transactionName: string, column: string, line: number): TypedValue => {
      const participantIndex = transactionNames.indexOf(
        findName(transactionNames, transactionName) ?? "",
      );
      const outcome = callOutcomes[participantIndex];
      if (outcome?.ok === true) lastValues.set(participantIndex, outcome.value as ColumnValues);
      const values = lastValues.get(participantIndex);
      if (values === undefined) return { text: null, type: undefined };
      const value = getColumnValue(
        values,
        column,
        `no statement of ${transactionNames[participantIndex]}`,
        line,
      );
      return outcome?.ok === true ? value : { ...value, text: null };
    };
    const brokenRules: number[] = [];
    for (const [index, { text, line }] of rules.entries()) {
      const sql = fillPlaceholders(text, ({ transactionName, column }) =>
        transactionName === undefined ? undefined : getValueReadBy(transactionName, column, line),
      );
      const query = () => queryRule(observer, sql, line);
      const rows = await (onRead === undefined
        ? query()
        : observeRelations(observer, query, (relations) => onRead(index, relations)));
      hasNonNullResult[index] ||= rows.length === 0 || rows.some(([first]) => first !== null);
      if (rows.length === 0 || rows.some(([first]) => first === null))
        inconclusiveRules.push(index);
      if (rows.some((row) => row.includes(false))) brokenRules.push(index);
    }
    return brokenRules;
  };
  const getNotes = () =>
    rules
      .filter((_, index) => !hasNonNullResult[index])
      .map(({ name }) => `The rule "${name}" is null in every interleaving, so it checks nothing.`);
  return { checkRules, getInconclusiveRules: () => inconclusiveRules, getNotes };
}

/**
 * Runs a query in a transaction, and passes the relations that it locked to `onRead`. Unlike the query's text, the locks
 * include the tables behind views and functions.
 */
async function observeRelations<Rows>(
  observer: ObserverClient,
  query: () => Promise<Rows>,
  onRead: (relations: readonly number[]) => void,
): Promise<Rows> {
  await observer.query("begin");
  try {
    const rows = await query();
    const locks = await observer.query<{ relation: number }>(
      "select relation from pg_catalog.pg_locks where pid = pg_backend_pid() and locktype = 'relation'",
    );
    onRead(locks.rows.map(({ relation }) => relation));
    return rows;
  } finally {
    // This rolls back if the query failed.
    await observer.query("commit");
  }
}

async function queryRule(
  observer: ObserverClient,
  text: string,
  line: number,
): Promise<unknown[][]> {
  const { rows, fields } = await observer
    .query<unknown[]>({ text, rowMode: "array" })
    .catch((error: unknown) => {
      throw isServerError(error) ? new RaceProblem(error.message, line) : error;
    });
  const isNotBoolean = ([first]: readonly unknown[]) =>
    first !== null && typeof first !== "boolean";
  if (fields.length === 0 || rows.some(isNotBoolean)) {
    throw new RaceProblem("a rule must return true or false", line);
  }
  return rows;
}
