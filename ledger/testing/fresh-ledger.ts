import { migrationSources } from "../migrations/sources.ts";
import type { Database } from "../store/database.ts";
import { APP_ROLE } from "../store/database.ts";
import { describeSchema } from "../store/describe-schema.ts";
import type { Migration } from "../store/migrate.ts";
import { migrate } from "../store/migrate.ts";

/**
 * Confines a database to one schema, so that tests share an engine but not a ledger. Closing it leaves the
 * engine running.
 */
export function inSchema(database: Database, schema: string): Database {
  return {
    transaction: (mode, work) =>
      database.transaction(mode, async (session) => {
        await session.script(`set local search_path to ${schema}, pg_temp`);
        return work({
          // A prepared statement keeps the types of one schema, so the comment prefix gives each schema its own
          // statements.
          query: (sql, parameters) => session.query(`/* ${schema} */ ${sql}`, parameters),
          script: (sql) => session.script(sql),
        });
      }),
    close: async () => undefined,
  };
}

/** Ledgers for tests, on one engine that a test file starts and stops. */
export type TestLedgers = {
  readonly engine: () => Database;
  /** Returns a new, migrated, empty ledger. */
  readonly fresh: (migrations?: readonly Migration[]) => Promise<Database>;
  /** Runs `work` on a new ledger. `work` must not use the ledger after it returns. */
  readonly withFresh: (work: (ledger: Database) => Promise<void>) => Promise<void>;
  /**
   * The name of the schema that new ledgers are copied from. It is created together with the first ledger, and is
   * never used as a ledger itself.
   */
  readonly templateSchema: string;
};

/**
 * Creates a factory for test ledgers. `prefix` starts each schema name, so that two factories on one server do not
 * collide.
 */
export function createTestLedgers(engine: () => Database, prefix = "ledger"): TestLedgers {
  const templateSchema = `${prefix}_sample`;
  let count = 0;
  let copySqlPromise: Promise<(schema: string) => string> | undefined;
  const createEmptySchema = async (schema: string) => {
    await engine().transaction("owner", (session) => session.script(`create schema ${schema}`));
    return inSchema(engine(), schema);
  };
  const createMigratedSchema = async (schema: string, migrations: readonly Migration[]) => {
    const ledger = await createEmptySchema(schema);
    const outcome = await migrate(ledger, migrations);
    if (!outcome.ok) throw new Error(`${outcome.error.code}: ${outcome.error.name}`);
    return ledger;
  };
  const fresh = async (migrations: readonly Migration[] = migrationSources) => {
    count += 1;
    const schema = `${prefix}_${count}`;
    if (migrations !== migrationSources) return createMigratedSchema(schema, migrations);
    copySqlPromise ??= createMigratedSchema(templateSchema, migrations).then((it) =>
      createCopySqlBuilder(it, templateSchema),
    );
    const buildCopySql = await copySqlPromise;
    const ledger = await createEmptySchema(schema);
    await ledger.transaction("owner", (session) => session.script(buildCopySql(schema)));
    return ledger;
  };
  return { engine, fresh, withFresh: async (work) => work(await fresh()), templateSchema };
}

/**
 * Returns a function that generates the SQL to copy an unused ledger into a schema. Copying takes half as long as
 * migrating.
 */
async function createCopySqlBuilder(
  ledger: Database,
  templateSchema: string,
): Promise<(schema: string) => string> {
  const schemaSql = await describeSchema(ledger);
  const text = `
    create table schema_migrations (like ${templateSchema}.schema_migrations including all);
    grant select on schema_migrations to ${APP_ROLE};
    grant usage on schema THE_SCHEMA to ${APP_ROLE};
    ${schemaSql.replaceAll(templateSchema, "THE_SCHEMA")}
    do $$
    declare
      filled name;
      has_rows boolean;
    begin
      for filled in select relname from pg_class where relnamespace = '${templateSchema}'::regnamespace and relkind = 'r' loop
        execute format('select exists (select from ${templateSchema}.%I)', filled) into has_rows;
        if has_rows then
          execute format('insert into %I select * from ${templateSchema}.%I', filled, filled);
        end if;
      end loop;
    end
    $$;`;
  return (schema) => text.replaceAll("THE_SCHEMA", schema);
}
