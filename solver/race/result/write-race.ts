import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Explored } from "../explore/graph.ts";
import type { Varying } from "../explore/varying.ts";
import type { ExploredLevel } from "../race-level.ts";
import type { World } from "../run/world.ts";
import { committedOf, treeOf } from "./committed.ts";
import { raceDocument } from "./document.ts";

/** Returns the result document for the explored levels. */
export function writeRace(
  { schema, initial }: Pick<World, "schema" | "initial">,
  head: Pick<Race, "source" | "title" | "transactions" | "rules">,
  explored: readonly (ExploredLevel & { readonly level: RaceLevel["level"] })[],
  varying: Varying,
): Race {
  const reading = { tables: schema.tables, varying };
  const tables = schema.tables.map(({ name, columns }) => ({ name, columns: [...columns] }));
  const before = committedOf(initial, reading);
  const passOf = ({ graph, undecided, preemptions }: Explored) => {
    return { root: treeOf(graph, before, reading), undecided, preemptions };
  };
  const found = explored.map(({ level, overlap, notes, ...pass }) => {
    return { level, ...passOf(pass), overlap: overlap && passOf(overlap), notes };
  });
  return raceDocument({ ...head, tables }, before, found);
}
