import { CannotRun } from "@receipts/command-line/world.ts";
import { migrationSources } from "../migrations/sources.ts";
import { ROLE_OF_LEDGER } from "../store/app-role.ts";
import { APP_ROLE } from "../store/database.ts";
import { describeSchema } from "../store/describe-schema.ts";
import { explained, migrated } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import type { World } from "./world.ts";

/** `evenly migrate`: brings a ledger to the newest schema, and can write that schema down. */
export async function migrateCommand(
  world: World,
  { schema, ...place }: LocationFlags & { readonly schema?: string | undefined },
): Promise<number> {
  if (place.data === undefined && place.database === undefined && schema === undefined) {
    throw new CannotRun("nothing to migrate: pass --database URL, --data FOLDER, or --schema FILE");
  }
  world.progress("starting the database");
  const database = await world.open(place, "make");
  try {
    const names = await migrated(world, database);
    const text = schema === undefined ? undefined : await describeSchema(database);
    world.progress("");
    if (text !== undefined) world.write([{ path: schema, text }]);
    const newest = migrationSources.at(-1)?.name ?? "";
    const [found] = await database.transaction("owner", (session) => session.query(ROLE_OF_LEDGER));
    const role = found?.["role"] ?? APP_ROLE;
    world.out(
      [
        ...names.map((name) => `applied ${name}`),
        `the schema is at ${newest}`,
        // The administrator needs this name to create the application's login.
        ...(role === APP_ROLE ? [] : [`the application role is ${role}`]),
        "",
      ].join("\n"),
    );
    return 0;
  } catch (error) {
    throw explained(error);
  } finally {
    world.progress("");
    await database.close();
  }
}
