import { afterEach, beforeEach } from "vitest";
import type { Database } from "../store/database.ts";
import type { TestLedgers } from "./fresh-ledger.ts";

/**
 * Resets and reuses the ledgers of finished tests, because creating the tables costs more than most tests do. A ledger
 * is not reused if its test failed or may have changed its schema, or if `beforeAll` created it. Registers hooks in
 * the current suite.
 */
export function reuseLedgers(source: TestLedgers): TestLedgers {
  const { engine, fresh, templateSchema } = source;
  const idleLedgers = idleLedgersBySource.get(source) ?? [];
  idleLedgersBySource.set(source, idleLedgers);
  let ledgersInUse: Set<Database> | undefined;
  beforeEach(() => {
    ledgersInUse = new Set();
  });
  afterEach(({ task }) => {
    if (task.result?.state === "pass") idleLedgers.push(...(ledgersInUse ?? []));
    ledgersInUse = undefined;
  });
  const acquire = async () => {
    const ledger = idleLedgers.pop();
    if (ledger === undefined) return fresh();
    await ledger.transaction("owner", (session) => session.script(buildResetSql(templateSchema)));
    return ledger;
  };
  const trackUse = (ledger: Database) => {
    ledgersInUse?.add(ledger);
    return watchForSchemaChanges(ledger, () => ledgersInUse?.delete(ledger));
  };
  return {
    engine,
    templateSchema,
    fresh: async (migrations) =>
      migrations === undefined ? trackUse(await acquire()) : fresh(migrations),
    withFresh: async (work) => {
      const ledger = await acquire();
      await work(trackUse(ledger));
      if (ledgersInUse?.delete(ledger)) idleLedgers.push(ledger);
    },
  };
}

/** Test files that share a source also share its idle ledgers. */
const idleLedgersBySource = new WeakMap<TestLedgers, Database[]>();

/** Matches SQL whose effect `buildResetSql` may not undo. */
const schemaChangePattern =
  /\b(alter(?! table \w+ (dis|en)able (always )?trigger \w+_)|create(?! temporary)|(?<!on commit )drop|grant|revoke|analyze)\s/i;

function watchForSchemaChanges(ledger: Database, onSchemaChange: () => void): Database {
  const inspect = (sql: string) => {
    if (schemaChangePattern.test(sql)) onSchemaChange();
    return sql;
  };
  return {
    close: ledger.close,
    transaction: (mode, work) =>
      ledger.transaction(mode, (session) =>
        work({
          query: (sql, parameters) => session.query(inspect(sql), parameters),
          script: (sql) => session.script(inspect(sql)),
        }),
      ),
  };
}

/** Returns SQL that resets the rows and trigger states of the current schema to those of the unused template schema. */
function buildResetSql(templateSchema: string): string {
  return `
    set local session_replication_role = replica;
    do $$
    declare
      it record;
      is_used boolean;
      guard text := pg_get_functiondef('refuse_change'::regproc);
    begin
      -- Replace the function, because disabling its triggers would make every connection replan its statements.
      create or replace function refuse_change() returns trigger language plpgsql as 'begin return null; end';
      for it in
        select c.relname
        from pg_class as c
        where c.relnamespace = (select current_schema()::regnamespace) and c.relkind = 'r'
          and pg_relation_size(c.oid) > 0
      loop
        execute format(
          'select array(select r::text from %1$I as r) <> array(select r::text from ${templateSchema}.%1$I as r)',
          it.relname
        ) into is_used;
        continue when not is_used;
        execute format('delete from %1$I; insert into %1$I table ${templateSchema}.%1$I', it.relname);
      end loop;
      execute guard;
      for it in
        select c.relname, t.tgname, case t.tgenabled when 'A' then 'always' end as mode
        from pg_class as c
        join pg_trigger as t on t.tgrelid = c.oid and not t.tgisinternal
        where c.relnamespace = '${templateSchema}'::regnamespace and t.tgenabled <> (
          select tgenabled from pg_trigger where tgrelid = to_regclass(c.relname::text) and tgname = t.tgname
        )
      loop
        execute format('alter table %I enable %s trigger %I', it.relname, it.mode, it.tgname);
      end loop;
    end
    $$`;
}
