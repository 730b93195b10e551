import type { RaceDatabaseState } from "../../scheduler/database-state.ts";
import type { ExecutedInterleaving } from "../../scheduler/run-interleaving.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { createClassifier, type VisibilityClassifier } from "../../sql/visibility.ts";

/**
 * Tracks the tables that no interleaving has written so far. Reading them gives the same rows in every interleaving,
 * so such a query need not be scheduled as a step. This is sound as long as no interleaving writes them, and the first
 * such write would occur in an interleaving that is explored. It lets a race proceed even if the application reloads
 * its settings through a timed cache.
 */
export type ConstantTables = Awaited<ReturnType<typeof watchConstantTables>>;

export async function watchConstantTables(dbState: RaceDatabaseState) {
  const { schema, observer, everWritten } = dbState;
  // Through policies and inheritance, a query reads tables that it does not name.
  const { rows } = await observer.query<{ oid: number }>(
    "select oid from pg_class where relkind = 'r' and not relhassubclass and not relrowsecurity",
  );
  const ordinaryTableOids = rows.map(({ oid }) => oid);
  const runs: (readonly (readonly string[])[])[] = [];
  let isLocked = false;
  const getConstantTables = () =>
    new Set(isLocked ? [] : ordinaryTableOids.filter((oid) => !everWritten.has(oid)));
  let assumedCount = getConstantTables().size;
  const joinShapes = (texts: readonly string[], classify?: VisibilityClassifier) =>
    // The classifier reports a query of constant tables as `catalog`, like a query of the system catalogs.
    texts
      .filter((text) => classify?.(text).join() !== "catalog")
      .map(toStatementShape)
      .join("\0");
  return {
    /** Returns a classifier that treats queries of the currently constant tables as invisible to other calls. */
    createClassifier: () => {
      assumedCount = getConstantTables().size;
      return createClassifier(schema, getConstantTables());
    },
    /** Returns whether a table that the most recent classifier assumed to be constant has since been written or locked. */
    isOutdated: () => getConstantTables().size < assumedCount,
    count: () => getConstantTables().size,
    record: (executed: ExecutedInterleaving) => {
      isLocked ||= executed.steps.some(({ observation }) => observation?.hasUnreadableTable);
      runs.push(executed.ended.map((_, index) => getStatementTexts(executed, index)));
    },
    /**
     * Returns whether queries of constant tables explain why the last run was unexpected: it matches earlier runs if
     * those queries are ignored, and differs from them otherwise.
     */
    explainsLastRun: () => {
      const classify = createClassifier(schema, getConstantTables());
      const calls = (runs.at(-1) ?? []).map((_, participantIndex) => {
        const textsByRun = runs.map((run) => run[participantIndex] ?? []);
        const nonConstantShapes = textsByRun.map((texts) => joinShapes(texts, classify));
        const matchingRuns = textsByRun.filter(
          (_, index) => nonConstantShapes[index] === nonConstantShapes.at(-1),
        );
        return {
          matchesEarlierRun: matchingRuns.length > 1,
          differs: new Set(matchingRuns.map((texts) => joinShapes(texts))).size > 1,
        };
      });
      return (
        calls.every(({ matchesEarlierRun }) => matchesEarlierRun) &&
        calls.some(({ differs }) => differs)
      );
    },
    /** Returns the shapes (texts without literals) of a call's statements, except queries of constant tables. */
    getNonConstantShapes: (executed: ExecutedInterleaving, index: number) =>
      joinShapes(getStatementTexts(executed, index), createClassifier(schema, getConstantTables())),
  };
}

function getStatementTexts({ steps }: ExecutedInterleaving, callIndex: number): readonly string[] {
  return steps.flatMap(({ participantIndex, statement }) =>
    participantIndex === callIndex ? statement.text : [],
  );
}
