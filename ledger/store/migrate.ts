import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { ROLE_FOR_NEW_LEDGER, ROLE_OF_LEDGER } from "./app-role.ts";
import type { Database, Session } from "./database.ts";
import { APP_ROLE } from "./database.ts";
import { onlyRow, textOf, truthOf } from "./row.ts";

/** One file of SQL; `name` is its file name, and names in their order are the order of applying. */
export type Migration = { readonly name: string; readonly text: string };

export type MigrationProblem =
  /** The file changed after it was applied, or another was inserted before it. */
  | {
      readonly code: "edited";
      readonly name: string;
      readonly applied: string;
      readonly now: string;
    }
  /** A newer version of evenly migrated the database. */
  | { readonly code: "newer"; readonly name: string }
  /** Another program keeps its own history in the table of this name. */
  | { readonly code: "foreign"; readonly name: string };

/** A migration that a database has, as it was when it was applied. */
export type Applied = { readonly name: string; readonly digest: string };

type Link = { readonly name: string; readonly text: string; readonly digest: string };

const createHistory = `
  create table schema_migrations (
    name text collate "C" primary key,
    digest text not null,
    applied_at timestamptz not null default now()
  )`;

/**
 * Applies pending migrations in one transaction and returns their names. Each digest covers the text and the
 * digest before it, so that a migration edited, renamed or slipped in after it ran is refused, and the
 * database stays as it is.
 */
export async function migrate(
  database: Database,
  migrations: readonly Migration[],
): Promise<Outcome<readonly string[], MigrationProblem>> {
  const chain = await linked(migrations);
  return database.transaction("owner", async (session) => {
    await session.query("select pg_advisory_xact_lock(hashtextextended('schema_migrations', 0))");
    await pinSearchPath(session);
    // Check first: an application's login has no right to create tables.
    const found = onlyRow(await session.query(historyQuery));
    if (truthOf(found, "missing")) await session.script(createHistory);
    else if (!truthOf(found, "ours"))
      return refused({ code: "foreign", name: "schema_migrations" });
    const applied = await readHistory(session);
    const problem = firstDeparture(applied, chain);
    if (problem !== undefined) return refused(problem);
    const pending = chain.slice(applied.length);
    const role = await roleIn(session);
    for (const { name, text, digest } of pending) {
      await session.script(text.replaceAll(APP_ROLE, role));
      await session.query("insert into schema_migrations (name, digest) values ($1, $2)", [
        name,
        digest,
      ]);
    }
    return done(pending.map(({ name }) => name));
  });
}

/** Reads the applied migrations in order. */
export async function readHistory(session: Session): Promise<readonly Applied[]> {
  const rows = await session.query(
    `select name, digest from schema_migrations order by name collate "C"`,
  );
  return rows.map((row) => ({ name: textOf(row, "name"), digest: textOf(row, "digest") }));
}

/** Returns the first mismatch between a ledger's history and this program's migrations. */
export async function departure(
  applied: readonly Applied[],
  migrations: readonly Migration[],
): Promise<MigrationProblem | undefined> {
  return firstDeparture(applied, await linked(migrations));
}

const historyQuery = `
  select
    to_regclass('schema_migrations') is null as missing,
    exists (
      select from pg_attribute
      where attrelid = to_regclass('schema_migrations') and attname = 'digest'
    ) as ours`;

async function linked(migrations: readonly Migration[]): Promise<readonly Link[]> {
  const links: Link[] = [];
  let previous = "";
  for (const { name, text } of [...migrations].sort((a, b) => (a.name < b.name ? -1 : 1))) {
    previous = await sha256OfText(`${previous}\n${name}\n${text}`);
    links.push({ name, text, digest: previous });
  }
  return links;
}

/** Sets the search path that new functions keep, so that their callers cannot shadow our tables. */
async function pinSearchPath(session: Session): Promise<void> {
  const rows = await session.query("select quote_ident(current_schema()) as schema");
  const schema = textOf(onlyRow(rows), "schema");
  await session.script(`set local search_path to ${schema}, pg_temp`);
}

/** Returns the role that replaces the default role name in the migrations. */
async function roleIn(session: Session): Promise<string> {
  const [row] = [
    ...(await session.query(ROLE_OF_LEDGER)),
    ...(await session.query(ROLE_FOR_NEW_LEDGER)),
  ];
  return row === undefined ? APP_ROLE : textOf(row, "role");
}

function firstDeparture(
  applied: readonly Applied[],
  chain: readonly Link[],
): MigrationProblem | undefined {
  for (const [index, { name, digest }] of applied.entries()) {
    const link = chain.find((each) => each.name === name);
    if (link === undefined) return { code: "newer", name };
    if (link.digest !== digest || chain[index] !== link) {
      return { code: "edited", name, applied: digest, now: link.digest };
    }
  }
  return undefined;
}
