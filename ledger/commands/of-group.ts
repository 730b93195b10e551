import type { Database } from "../store/database.ts";
import { groupOf } from "../verbs/why.ts";
import { orCannotRun } from "./output.ts";

/** Limits a command to one group. The default is all groups. */
export type OfGroup = { readonly group?: string | undefined };

/** Returns the id of the group that `--group` names. */
export async function groupIn(database: Database, { group }: OfGroup): Promise<string | undefined> {
  return orCannotRun(await groupOf(database, group));
}
