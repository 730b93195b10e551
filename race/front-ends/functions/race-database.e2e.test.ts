import pg from "pg";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { expectNoRace, raceDatabase } from "../../expect-no-race.ts";

const database = await raceDatabase();
const application = new pg.Pool({ connectionString: database.url }).on("error", () => undefined);
afterAll(() => application.end());

// TypeORM does this once, when it connects.
await application.query('create extension if not exists "uuid-ossp"');

const counters = `create table counters (id uuid default uuid_generate_v4(), n int);
  insert into counters (n) values (0)`;
const add = async () => void (await application.query("update counters set n = n + 1"));

test.for<[string, () => Promise<unknown>]>([
  [
    "creates it again, and another one",
    () => application.query(`create extension "uuid-ossp"; create extension citext; ${counters}`),
  ],
  [
    "relies on it in a later race, which lacks the other one",
    () => application.query(`create domain citext as text; ${counters}`),
  ],
])(
  "after a client has created an extension, a correct race whose schema %s passes quietly",
  async ([, schema]) => {
    const warn = vi.spyOn(console, "warn");
    onTestFinished(() => warn.mockRestore());
    const summary = await expectNoRace({ database, schema, calls: { ana: add, ben: add } });
    expect(summary.notes).toBeUndefined();
    expect(warn).not.toHaveBeenCalled();
  },
);
