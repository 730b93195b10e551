import { RaceProblem } from "../common/problem.ts";
import { observeRelations } from "../database/observe-relations.ts";
import { isServerError, type ObserverClient } from "../database/session.ts";
import { addCastHints } from "../front-ends/files/cast-hints.ts";
import type { RaceFile } from "../front-ends/files/race-file.ts";
import { type ColumnValues, getColumnValue } from "../front-ends/files/transaction-call.ts";
import type { ObserverQuery } from "../scheduler/database-state.ts";
import type { RuleChecker } from "../search/options.ts";
import {
  fillPlaceholders,
  findName,
  type PlaceholderResolver,
  type TypedValue,
} from "../sql/placeholders.ts";
import { hasOrderBy } from "../sql/row-effects.ts";
import type { FileStatement } from "../sql/script.ts";

export type FileRuleChecker = {
  readonly checkRules: RuleChecker;
  /** Returns the indexes of the rules that returned no row or null in the last check. */
  readonly getInconclusiveRules: () => readonly number[];
  /** Returns a note for each rule that has only ever returned null. */
  readonly getNotes: () => readonly string[];
};

/**
 * Creates a checker for a race file's rules, which are SQL queries. As with a CHECK constraint, a rule is broken if
 * any row is false, but not if it is null. `onRead` receives a rule's index and the oids of the relations that it read,
 * until that rule is first broken.
 */
export function createFileRuleChecker(
  observer: ObserverClient,
  transactionNames: readonly string[],
  rules: RaceFile["rules"],
  onRead?: (ruleIndex: number, relations: readonly number[]) => void,
): FileRuleChecker & { readonly getFailureNotes: () => readonly string[] } {
  const hasNonNullResult = rules.map(() => false);
  /** For each rule, the indexes of the rows that have been the first to break it. */
  const firstFalseRows = rules.map(() => new Set<number>());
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
      const resolve: PlaceholderResolver = ({ transactionName, column }) =>
        transactionName === undefined ? undefined : getValueReadBy(transactionName, column, line);
      const query = () => queryRule(observer, { text, line }, resolve);
      // Observing takes three round trips, and only the notes of a race that passes use the relations.
      const rows = await (onRead === undefined || firstFalseRows[index]?.size !== 0
        ? query()
        : observeRelations(observer, query, (relations) => onRead(index, relations)));
      hasNonNullResult[index] ||= rows.length === 0 || rows.some(([first]) => first !== null);
      if (rows.length === 0 || rows.some(([first]) => first === null))
        inconclusiveRules.push(index);
      const falseRow = rows.findIndex((row) => row.includes(false));
      if (falseRow < 0) continue;
      brokenRules.push(index);
      firstFalseRows[index]?.add(falseRow);
    }
    return brokenRules;
  };
  const getNotes = () =>
    rules
      .filter((_, index) => !hasNonNullResult[index])
      .map(({ name }) => `The rule "${name}" is null in every interleaving, so it checks nothing.`);
  const getFailureNotes = () =>
    rules.flatMap((rule, index) => getSortedRuleNotes(rule, firstFalseRows[index] ?? new Set()));
  return { checkRules, getInconclusiveRules: () => inconclusiveRules, getNotes, getFailureNotes };
}

/** Returns a note for a broken rule that sorts its rows, if its first row has never been false. */
function getSortedRuleNotes(
  { name, text }: RaceFile["rules"][number],
  firstFalseRows: ReadonlySet<number>,
): readonly string[] {
  if (firstFalseRows.size === 0 || firstFalseRows.has(0)) return [];
  if (!hasOrderBy(text)) return [];
  return [
    `The rule "${name}" is false only in rows after the first, and every row is checked. To check only the first row, add limit 1.`,
  ];
}

async function queryRule(
  observer: ObserverClient,
  { text, line }: FileStatement,
  resolve: PlaceholderResolver,
): Promise<unknown[][]> {
  const query: ObserverQuery = { text: fillPlaceholders(text, resolve), ignoresRowOrder: true };
  const { rows, fields } = await observer
    .query<unknown[]>({ ...query, rowMode: "array" })
    .catch((error: unknown) => {
      throw isServerError(error)
        ? new RaceProblem(addCastHints(error, text, resolve), line)
        : error;
    });
  const isNotBoolean = ([first]: readonly unknown[]) =>
    first !== null && typeof first !== "boolean";
  if (fields.length === 0 || rows.some(isNotBoolean)) {
    throw new RaceProblem("a rule must return true or false", line);
  }
  return rows;
}
