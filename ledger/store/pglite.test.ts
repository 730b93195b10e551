import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { storeConformance } from "../testing/store.conformance.ts";
import type { Database } from "./database.ts";
import { openPglite } from "./pglite.ts";

storeConformance("PGlite in memory", () => openPglite(), { isBrief: !includesNightly });

describe("openPglite", () => {
  let engine: Database;
  const asOwner = (sql: string) => engine.transaction("owner", (session) => session.script(sql));
  const read = () =>
    engine.transaction("snapshot", (session) => session.query("select * from t where a = $1", [1]));
  beforeAll(async () => {
    engine = await openPglite();
    await asOwner(`create role ledger_app; create table t as select 1 as a;
      grant select on t to ledger_app`);
  });
  afterAll(() => engine.close());

  test("a prepared query returns a column that was added after it was prepared", async () => {
    expect(await read()).toEqual([{ a: 1 }]);
    await asOwner("alter table t add b integer default 2");
    expect(await read()).toEqual([{ a: 1, b: 2 }]);
  });

  test("prepares statements again after DEALLOCATE ALL", async () => {
    await read();
    await engine.transaction("append", (session) => session.script("deallocate all"));
    expect(await read()).toHaveLength(1);
  });
});
