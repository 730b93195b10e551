import { toStatementShape } from "../explore/varying.ts";
import type { RaceDatabaseState } from "../run/database-state.ts";
import type { ExecutedInterleaving } from "../run/run-interleaving.ts";
import { createClassifier, type VisibilityClassifier } from "./visibility.ts";

/**
 * The tables that no interleaving has written so far. Reading them gives the same rows in every interleaving, so such
 * a query needs no step. That is sound as long as no interleaving writes them: the first such write would have
 * happened in an interleaving that was explored. It lets a race go on although the application reads its settings from
 * a timed cache.
 */
export type ConstantTables = {
  /** Returns a classifier that hides the queries of the tables that are constant now. */
  readonly classifier: () => VisibilityClassifier;
  /** Returns whether a table that was constant for the last classifier has since been written or locked. */
  readonly isOutdated: () => boolean;
  readonly record: (executed: ExecutedInterleaving) => void;
  /**
   * Returns whether the runs differ only in queries of constant tables, and the last run otherwise matches an earlier
   * one.
   */
  readonly explainsLastRun: () => boolean;
  /** Returns the shapes of a call's other statements. */
  readonly otherShapes: (executed: ExecutedInterleaving, participantIndex: number) => string;
};

export async function watchConstantTables(dbState: RaceDatabaseState): Promise<ConstantTables> {
  const { schema, observer, everWritten } = dbState;
  // Through policies and inheritance, a query reads tables that it does not name.
  const { rows } = await observer.query<{ oid: number }>(
    "select oid from pg_class where relkind = 'r' and not relhassubclass and not relrowsecurity",
  );
  const ordinary = rows.map(({ oid }) => oid);
  const runs: (readonly (readonly string[])[])[] = [];
  let isLocked = false;
  const getConstantTables = () =>
    new Set(isLocked ? [] : ordinary.filter((oid) => !everWritten.has(oid)));
  let assumedCount = getConstantTables().size;
  const joinShapes = (texts: readonly string[], classify?: VisibilityClassifier) =>
    texts
      .filter((text) => classify?.(text).join() !== "catalog")
      .map(toStatementShape)
      .join("\0");
  return {
    classifier: () => {
      assumedCount = getConstantTables().size;
      return createClassifier(schema, getConstantTables());
    },
    isOutdated: () => getConstantTables().size < assumedCount,
    record: (executed) => {
      isLocked ||= executed.steps.some(({ observation }) => observation?.hidesRows);
      runs.push(
        executed.ended.map((_, participantIndex) => getStatementTexts(executed, participantIndex)),
      );
    },
    explainsLastRun: () => {
      const classify = createClassifier(schema, getConstantTables());
      const calls = (runs.at(-1) ?? []).map((_, participantIndex) => {
        const all = runs.map((run) => run[participantIndex] ?? []);
        const otherShapes = all.map((texts) => joinShapes(texts, classify));
        const matchingRuns = all.filter((_, index) => otherShapes[index] === otherShapes.at(-1));
        return {
          isKnown: matchingRuns.length > 1,
          differs: new Set(matchingRuns.map((it) => joinShapes(it))).size > 1,
        };
      });
      return calls.every(({ isKnown }) => isKnown) && calls.some(({ differs }) => differs);
    },
    otherShapes: (executed, participantIndex) =>
      joinShapes(
        getStatementTexts(executed, participantIndex),
        createClassifier(schema, getConstantTables()),
      ),
  };
}

function getStatementTexts({ steps }: ExecutedInterleaving, callIndex: number): readonly string[] {
  return steps.flatMap(({ participantIndex, statement }) =>
    participantIndex === callIndex ? statement.text : [],
  );
}
