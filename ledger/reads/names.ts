import type { Database } from "../store/database.ts";
import { getText } from "../store/row.ts";

/** Looks up names of groups and members, falling back to the id. */
export type NameLookup = {
  readonly group: (id: string) => string;
  readonly member: (id: string) => string;
};

export async function readNames(database: Database): Promise<NameLookup> {
  const namesById = await database.transaction("snapshot", async (session) => {
    const rows = await session.query(`
      select group_id::text as id, name from groups
      union all
      select member_id::text, name from members`);
    return new Map(rows.map((row) => [getText(row, "id"), getText(row, "name")]));
  });
  const getName = (id: string) => namesById.get(id) ?? id;
  return { group: getName, member: getName };
}
