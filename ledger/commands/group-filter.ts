import { resolveGroupId } from "../operations/explain-balance.ts";
import type { Database } from "../store/database.ts";
import { unwrapOrThrow } from "./output.ts";

/** Limits a command to one group. The default is all groups. */
export type GroupFilter = { readonly group?: string | undefined };

/** Returns the id of the group that `--group` names. */
export async function resolveGroupFlag(
  database: Database,
  { group }: GroupFilter,
): Promise<string | undefined> {
  return unwrapOrThrow(await resolveGroupId(database, group));
}
