import type { Note } from "../../common/note.ts";
import { diffRows } from "../../common/row-diff.ts";
import type { SchemaTable } from "../../database/schema.ts";
import type { ExploredLevel } from "../../search/race-level.ts";

/** A rule with the oids of the relations that it read in any interleaving. The rule of `expectNoRace` has no name. */
export type RuleReads = { readonly name: string | undefined; readonly relations: Set<number> };

/** Returns a note for each rule that reads tables, none of which changes in any interleaving. */
export function getUntestedNotes(
  rules: readonly RuleReads[],
  level: ExploredLevel,
  tables: readonly SchemaTable[],
  advice = "Check that the calls are accepted: some APIs reject a request with status 200.",
): readonly Note[] {
  return rules.flatMap(({ name, relations }) => {
    const readTables = tables.filter(({ oid }) => relations.has(oid));
    if (
      readTables.length === 0 ||
      readTables.some((table) => isChanged(level, tables.indexOf(table)))
    )
      return [];
    const names = readTables.map((table) => table.name).join(", ");
    return createUntestedNote(
      `no call changes a table that the rule${name === undefined ? "" : ` "${name}"`} reads (${names}). ${advice}`,
    );
  });
}

export function createUntestedNote(reason: string): Note {
  return { code: "untested", message: `POSSIBLY UNTESTED: ${reason}` };
}

/** Returns whether any step of either pass commits a change to a table's rows. */
function isChanged({ graph, overlap }: ExploredLevel, tableIndex: number): boolean {
  const nodes = new Set([graph, overlap?.graph ?? graph]);
  for (const { steps } of nodes) {
    for (const { step, next } of steps) {
      nodes.add(next);
      const committed = step.observation?.committed;
      const [before, after] = [committed?.before[tableIndex], committed?.after[tableIndex]];
      if (before === after) continue;
      const { removed, added } = diffRows(before, after);
      if (removed.length + added.length > 0) return true;
    }
  }
  return false;
}
