import type { Race } from "@receipts/formats/solver/race.ts";

/**
 * Removes the tables that no interleaving changes. An application's migrations create many, and some hold the time of
 * the migration, which differs between runs.
 */
export function withChangedTables(race: Race): Race {
  const changed = race.tables.flatMap((_, table) =>
    new Set(race.committed.map((state) => state[table])).size > 1 ? [table] : [],
  );
  const committed = race.committed.map((state) => changed.map((table) => state[table] ?? 0));
  const used = [...new Set(committed.flat())].sort((left, right) => left - right);
  return {
    ...race,
    tables: race.tables.filter((_, table) => changed.includes(table)),
    contents: race.contents.filter((_, index) => used.includes(index)),
    committed: committed.map((state) => state.map((index) => used.indexOf(index))),
  };
}
