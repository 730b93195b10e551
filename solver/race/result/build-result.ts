import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { VaryingValues } from "../scheduler/varying.ts";
import type { ExplorationResult } from "../search/graph.ts";
import type { ExploredLevel } from "../search/race-level.ts";
import { buildRaceTree, toCommittedState } from "./committed.ts";
import { buildRaceDocument } from "./document.ts";
import type { RaceResult } from "./race-result.ts";

/** Returns the result document for the explored levels. */
export function buildRaceResult(
  { schema, initial }: Pick<RaceDatabaseState, "schema" | "initial">,
  header: Pick<RaceResult, "source" | "title" | "transactions" | "rules">,
  exploredLevels: readonly (ExploredLevel & { readonly level: RaceLevel["level"] })[],
  varying: VaryingValues,
): RaceResult {
  const masking = { tables: schema.tables, varying };
  const tables = schema.tables.map(({ name, columns, numbers, primaryKey }) => ({
    name,
    columns: [...columns],
    primaryKey: primaryKey.map((number) => numbers.indexOf(number)),
  }));
  const initialState = toCommittedState(initial, masking);
  const buildPass = ({ graph, undecided, preemptions }: ExplorationResult) => {
    return { root: buildRaceTree(graph, initialState, masking), undecided, preemptions };
  };
  const levelResults = exploredLevels.map(({ level, overlap, notes, ...pass }) => {
    return { level, ...buildPass(pass), overlap: overlap && buildPass(overlap), notes };
  });
  return buildRaceDocument({ ...header, tables }, initialState, levelResults);
}
