import type { RaceResult } from "./race-result.ts";

/**
 * Removes the tables that no interleaving changes. An application's migrations create many, and some hold the time of
 * the migration, which differs between runs.
 */
export function withChangedTables(race: RaceResult): RaceResult {
  const changedTableIndexes = race.tables.flatMap((_, table) =>
    new Set(race.committed.map((state) => state[table])).size > 1 ? [table] : [],
  );
  const committed = race.committed.map((state) =>
    changedTableIndexes.map((table) => state[table] ?? 0),
  );
  const usedContentIndexes = [...new Set(committed.flat())].sort((left, right) => left - right);
  return {
    ...race,
    tables: race.tables.filter((_, table) => changedTableIndexes.includes(table)),
    contents: race.contents.filter((_, index) => usedContentIndexes.includes(index)),
    committed: committed.map((state) => state.map((index) => usedContentIndexes.indexOf(index))),
  };
}
