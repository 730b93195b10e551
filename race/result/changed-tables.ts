import { readStatementAccess } from "../sql/statement-access.ts";
import type { RaceResult } from "./race-result.ts";

/**
 * Removes the tables that no interleaving changes. An application's migrations create many, and some hold the time of
 * the migration, which differs between runs.
 */
export function withChangedTables(race: RaceResult): RaceResult {
  const updated = race.statements
    .flatMap((statement) => readStatementAccess(statement, race.tables).references)
    .filter(({ assignedColumns }) => assignedColumns.length > 0);
  // An update of a varying value, such as a salted hash, leaves the masked rows as they were.
  const hasMaskedUpdate = (table: number) => {
    const columns = updated.flatMap((use) => (use.table === table ? use.assignedColumns : []));
    const rows = race.contents[race.committed[race.initial]?.[table] ?? -1] ?? [];
    return rows.some((row) => columns.some((column) => row[column] instanceof Object));
  };
  const changedTableIndexes = race.tables.flatMap((_, table) =>
    new Set(race.committed.map((state) => state[table])).size > 1 || hasMaskedUpdate(table)
      ? [table]
      : [],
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
