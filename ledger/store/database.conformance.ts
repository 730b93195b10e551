import { beforeAll, describe, expect, test } from "vitest";
import { inSchema } from "../testing/fresh-ledger.ts";
import type { Database, Session } from "./database.ts";
import { withinTransaction } from "./savepoints.ts";
import { getSqlState, SQL_STATE } from "./sql-state.ts";

/** Tests the behavior that every database adapter must have, whatever its engine. */
export function databaseConformance(engine: () => Database): void {
  describe("the Database interface", () => {
    let database: Database;
    beforeAll(async () => {
      await engine().transaction("owner", (session) => session.script("create schema door"));
      database = inSchema(engine(), "door");
      await database.transaction("owner", (session) =>
        session.script(`
          do $$ begin
            if not exists (select from pg_roles where rolname = 'ledger_app') then
              create role ledger_app nologin;
            end if;
          end $$;
          create table kept (id integer primary key, amount bigint);
          grant usage on schema door to ledger_app;
          grant select, insert on kept to ledger_app;
        `),
      );
    });

    /** Selects one value. A Buffer is copied to a plain Uint8Array, because the two do not compare as equal. */
    const selectValue = async (expression: string) => {
      const rows = await database.transaction("snapshot", (session) =>
        session.query(`select ${expression} as value`),
      );
      const value = rows[0]?.["value"];
      return value instanceof Uint8Array ? new Uint8Array(value) : value;
    };

    test.each([
      ["9007199254740993::bigint", 9007199254740993n],
      ["5::bigint", 5n],
      ["(-9223372036854775808)::bigint", -9223372036854775808n],
      ["(select sum(v) from (values (9223372036854775807::bigint), (1)) as t (v))", 2n ** 63n],
      ["count(*)", 1n],
      ["1.50::numeric", "1.50"],
      ["1e3::numeric", 1000n],
      ["5::integer", 5],
      ["'2026-03-01'::date", "2026-03-01"],
      ["'2026-03-01 00:30:00+00'::timestamptz at time zone 'UTC'", "2026-03-01 00:30:00"],
      [`'{"a": 9007199254740993}'::jsonb`, '{"a": 9007199254740993}'],
      ["true", true],
      ["null::bigint", null],
      ["'\\x00ff'::bytea", new Uint8Array([0, 255])],
      [`'01990000-0000-7000-8000-00000000000a'::uuid`, "01990000-0000-7000-8000-00000000000a"],
    ])("returns the exact value of %s", async (expression, expected) => {
      expect(await selectValue(expression)).toEqual(expected);
    });

    test("passes parameters without loss of precision", async () => {
      const rows = await database.transaction("snapshot", (session) =>
        session.query(
          "select $1::bigint as a, $2::bigint[]::text as b, $3::text as c, $4::boolean as d",
          [9007199254740993n, ["9007199254740993", "-1"], null, true],
        ),
      );
      expect(rows).toEqual([
        { a: 9007199254740993n, b: "{9007199254740993,-1}", c: null, d: true },
      ]);
    });

    test("rolls back a transaction that throws", async () => {
      const thrown = new Error("no");
      const work = database.transaction("append", async (session) => {
        await session.query("insert into kept values (1, 1)");
        throw thrown;
      });
      await expect(work).rejects.toBe(thrown);
      expect(await selectValue("(select count(*) from kept)")).toBe(0n);
    });

    test("does not commit a transaction whose callback swallows an SQL error", async () => {
      const work = database.transaction("append", async (session) => {
        await session.query("insert into kept values (5, 5)");
        await session.query("select 1 / 0").catch(() => undefined);
      });
      await expect(work).rejects.toThrow();
      expect(await selectValue("(select count(*) from kept)")).toBe(0n);
    });

    test.each(["returns", "throws"])("refuses statements once the work %s", async (ending) => {
      const useEnded = async (scope: Database) => {
        let ended: Session | undefined;
        const work = scope.transaction("append", async (session) => {
          ended = session;
          if (ending === "throws") throw new Error("stop");
        });
        await work.catch(() => undefined);
        const insert = "insert into kept values (6, 6)";
        await expect(ended?.query(insert)).rejects.toThrow("after the end of its transaction");
        await expect(ended?.script(insert)).rejects.toThrow("after the end of its transaction");
      };
      await useEnded(database);
      await database.transaction("append", async (outer) => {
        await useEnded(withinTransaction(outer));
        expect(await outer.query("select 1 as one")).toEqual([{ one: 1 }]);
      });
      expect(await selectValue("(select count(*) from kept)")).toBe(0n);
    });

    test("rolls back the statements that were queued when the work threw, and sends no later one", async () => {
      const fail = (session: Session) => {
        const insert = (id: number) => session.query("insert into kept values ($1, 7)", [id]);
        return Promise.all([
          insert(7),
          insert(8).then(() => insert(9)),
          Promise.reject(new Error("stop")),
        ]);
      };
      await expect(database.transaction("append", fail)).rejects.toThrow("stop");
      await database.transaction("append", (outer) =>
        expect(withinTransaction(outer).transaction("append", fail)).rejects.toThrow("stop"),
      );
      expect(await selectValue("(select count(*) from kept)")).toBe(0n);
    });

    test("reports the first error of statements that were sent together, even if the work ignores it", async () => {
      const awaitLater = database.transaction("append", (session) => {
        session.query("select 1 / 0").catch(() => undefined);
        return session.query("select 1");
      });
      await expect(awaitLater).rejects.toThrow("division by zero");
      const awaitNone = database.transaction("append", async (session) => {
        session.query("select 1 / 0").catch(() => undefined);
      });
      await expect(awaitNone).rejects.toThrow("division by zero");
    });

    test("isolates concurrent transactions from each other", async () => {
      const work = Array.from({ length: 5 }, (_, index) =>
        database.transaction("owner", async (session) => {
          await session.script(
            `create temporary table mine on commit drop as select ${index} as i`,
          );
          const rows = await session.query("select i from mine");
          return rows[0]?.["i"];
        }),
      );
      expect(await Promise.all(work)).toEqual([0, 1, 2, 3, 4]);
    });

    test("append and snapshot transactions use the application role, and owner transactions do not", async () => {
      const role = (mode: "append" | "snapshot" | "owner") =>
        database.transaction(mode, async (session) => {
          const [row] = await session.query(
            "select current_user::text as role, current_setting('transaction_isolation') as level",
          );
          return [row?.["role"], row?.["level"]];
        });
      expect(await role("append")).toEqual(["ledger_app", "read committed"]);
      expect(await role("snapshot")).toEqual(["ledger_app", "repeatable read"]);
      expect((await role("owner"))[0]).not.toBe("ledger_app");
    });

    test.each([
      ["append", "update kept set amount = 2", SQL_STATE.notPermitted],
      ["append", "delete from kept", SQL_STATE.notPermitted],
      ["append", "truncate kept", SQL_STATE.notPermitted],
      ["append", "select * from kept for update", SQL_STATE.notPermitted],
      ["append", "create table own (id integer)", SQL_STATE.notPermitted],
      ["snapshot", "insert into kept values (2, 2)", "25006"],
      ["owner", "insert into kept values (3, 9223372036854775807 + 1)", SQL_STATE.outOfRange],
    ] as const)("in %s mode, rejects %s with SQLSTATE %s", async (mode, sql, state) => {
      const work = database.transaction(mode, (session) => session.script(sql));
      const error = await work.then(
        () => undefined,
        (thrown: unknown) => thrown,
      );
      expect(getSqlState(error)).toBe(state);
    });

    test("throws if a deferred constraint fails at commit", async () => {
      await database.transaction("owner", (session) =>
        session.script(`
          create function refuse_kept() returns trigger language plpgsql as $$
          begin raise exception 'not kept' using errcode = 'check_violation'; end $$;
          create constraint trigger never after insert on kept
            deferrable initially deferred for each row execute function refuse_kept();
        `),
      );
      let callbackFinished = false;
      const work = database.transaction("append", async (session) => {
        await session.query("insert into kept values (4, 4)");
        callbackFinished = true;
      });
      const error = await work.catch((thrown: unknown) => thrown);
      expect(callbackFinished).toBe(true);
      expect(getSqlState(error)).toBe(SQL_STATE.check);
      expect(await selectValue("(select count(*) from kept)")).toBe(0n);
    });
  });
}
