import { type Event, encodeEvents } from "@receipts/formats/ledger/events.ts";
import { describe, expect, test } from "vitest";
import { createIdsAndClock } from "../journal/ids-and-clock.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { readStatus } from "../reads/status.ts";
import type { Database } from "../store/database.ts";
import { getText } from "../store/row.ts";
import { eventsFile, expense, GROUP, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { oddPayloads } from "../testing/odd-payloads.ts";
import { createTestShell } from "../testing/shell.ts";
import { applyEventsFile } from "./apply.ts";
import { rebaseOutbox } from "./epochs.ts";
import { encodePayload } from "./event.ts";
import { relayBatch } from "./outbox.ts";
import { listParked } from "./parked.ts";
import { recordAll } from "./record.ts";
import { relayRound } from "./relay.ts";

/** Returns a version of an expense, of which Ann is owed two thirds. */
const bill = (event: string, version: number, euros: number, subject = "1") =>
  expense({ event: id(event), expense: id(subject), version, minor: BigInt(euros * 100) });

const alter = (event: Event, change: object) =>
  JSON.stringify({ ...JSON.parse(encodePayload(event)), ...change });

/** Tests what an operator sees of parked events, and that nothing else applies them. */
export function parkedConformance({ fresh }: TestLedgers): void {
  const setUp = async () => {
    const ledger = await fresh();
    await applyEventsFile(ledger, eventsFile(), { live: testIdsAndClock("parked") });
    const shell = createTestShell(ledger);
    let nowMs = Date.parse("2026-10-03T10:00:00.000Z");
    const idsAndClock = createIdsAndClock(() => (nowMs += 1), seededBits("relay"));
    const query = (sql: string, ...parameters: string[]) =>
      ledger.transaction("owner", (session) => session.query(sql, parameters));
    const insert = (event: Pick<Event, "id" | "type">, payload: string) =>
      query(
        "insert into outbox values ($1::uuid, $2::uuid, $3, $4::text::jsonb)",
        ...[event.id, GROUP, event.type, payload],
      );
    // Without a retry window, an early correction is parked at once.
    const relay = (database = ledger) => relayRound(database, { idsAndClock, retryMs: 0 });
    return {
      ledger,
      query,
      insert,
      relay,
      run: shell.run,
      send: async (...events: readonly Event[]) => {
        for (const event of events) await insert(event, encodePayload(event));
        await relay();
      },
      drop: (event: string) => shell.run(`parked drop ${id(event)} --because mistake`),
      readCredit: async () => (await shell.balances())[0],
      listIds: async () => (await listParked(ledger)).map(({ event }) => event),
    };
  };

  test("the relay counts an event that repeats a change under a new id as known", async () => {
    const { insert, relay, readCredit } = await setUp();
    for (const event of [bill("e1", 1, 30), bill("f1", 1, 30)])
      await insert(event, encodePayload(event));
    expect(await relay()).toMatchObject({ read: 2, applied: 1, known: 1 });
    expect(await readCredit()).toBe("Ann 20.00 EUR");
  });

  describe("a parked event", () => {
    test("stays parked after a rebase, although its expense has arrived, until it is retried", async () => {
      const { ledger, send, relay, run, readCredit } = await setUp();
      await send(bill("e2", 2, 90), bill("e1", 1, 30));
      const parked = await listParked(ledger);
      await rebaseOutbox(ledger, "moved");
      expect(await relay()).toEqual({ read: 2, applied: 0, known: 1, waiting: 0, parked: 1 });
      expect([await readCredit(), await listParked(ledger)]).toEqual(["Ann 20.00 EUR", parked]);
      expect(await run(`parked retry ${id("e2")}`)).toMatchObject({ status: 0 });
      expect(await readCredit()).toBe("Ann 60.00 EUR");
    });

    test("is not also counted as undelivered after a rebase, and neither is a waiting one", async () => {
      const { ledger, send, insert } = await setUp();
      await send(bill("e2", 2, 90));
      const [waiting, due] = [bill("f2", 2, 9, "2"), bill("e1", 1, 30)];
      await insert(waiting, encodePayload(waiting));
      await relayRound(ledger, { idsAndClock: testIdsAndClock("waiting") });
      await insert(due, encodePayload(due));
      await rebaseOutbox(ledger, "moved");
      expect(await readStatus(ledger)).toMatchObject({ undelivered: 1, waiting: 1, parked: 1 });
    });

    test("that the ledger rejected is shown with the amounts that do not add up", async () => {
      const { insert, relay, run } = await setUp();
      const event = bill("e1", 1, 9);
      await insert(event, alter(event, { total: { currency: "EUR", minor: "1000" } }));
      await relay();
      const { out } = await run(`parked show ${event.id}`);
      expect(out).toContain("the payers paid 900 of 1000 minor units");
    });

    test.for([
      ["a deleted checkpoint", true],
      ["a rebase, if release 0.15.0 read that row", false],
    ] as const)(
      "is not retried by a row that repeated it, after %s",
      async ([, isAcknowledged]) => {
        const { ledger, send, insert, query, relay, readCredit } = await setUp();
        const amendment = bill("e2", 2, 90);
        await send(amendment);
        await insert({ ...amendment, id: id("f2") }, encodePayload(amendment));
        await send(bill("e1", 1, 30));
        if (isAcknowledged) await query("delete from relay_checkpoints");
        else {
          await query("delete from deliveries where event_id = $1::uuid", id("f2"));
          await rebaseOutbox(ledger, "moved");
        }
        expect(await relay()).toMatchObject({ read: 3, applied: 0 });
        expect(await readCredit()).toBe("Ann 20.00 EUR");
      },
    );

    test("keeps the outcome that a faster relay and an operator gave it, wherever the slower relay was", async () => {
      const { ledger, insert, query, relay, drop, listIds } = await setUp();
      let wasOvertaken = true;
      for (let delay = 0; wasOvertaken; delay += 1) {
        const prefix = String(delay + 1);
        const [a, b] = [`${prefix}a`, `${prefix}b`];
        await insert(bill(`${prefix}0f`, 1, 3), "{}");
        const early = bill(`${prefix}a2`, 2, 90, a);
        const loser = bill(`${prefix}bf`, 2, 9, b);
        const rivals = [1, 2, 3].map((version) => bill(`${prefix}b${version}`, version, 6, b));
        for (const event of [early, bill(`${prefix}a1`, 1, 30, a), ...rivals, loser])
          await insert(event, encodePayload(event));
        const overtake = async () => {
          await relay();
          expect(await drop(`${prefix}0f`)).toMatchObject({ status: 0 });
        };
        let transactions = 0;
        const slow: Database = {
          close: ledger.close,
          transaction: async (mode, work) => {
            if (transactions++ === delay) await overtake();
            return ledger.transaction(mode, work);
          },
        };
        await relay(slow);
        wasOvertaken = transactions > delay;
        if (!wasOvertaken) await overtake();
        expect((await listIds()).sort(), `delay ${delay}`).toEqual([early.id, loser.id]);
        await query("delete from parked_events");
      }
    });

    test("is named when the one before it is dropped, and one retry applies the versions in order", async () => {
      const { send, drop, run, relay, readCredit } = await setUp();
      await send(bill("e1", 1, 30), bill("e2", 2, 60), bill("f2", 2, 90));
      for (const version of [5, 3, 4]) await send(bill(`e${version}`, version, version * 30));
      const { out } = await drop("f2");
      expect(out.match(/^\S+(?= {2}expense)/gm)).toEqual(["e3", "e4", "e5"].map(id));
      await relay();
      expect(await readCredit()).toBe("Ann 40.00 EUR");
      expect(await run(/`evenly (.+)`/.exec(out)?.[1] ?? "")).toMatchObject({ status: 0 });
      expect(await readCredit()).toBe("Ann 100.00 EUR");
    });

    test("is named when an unreadable version before it is dropped, together with another that blocks it", async () => {
      const { send, insert, drop } = await setUp();
      await insert(bill("f2", 2, 60), alter(bill("f2", 2, 60), { paidBy: undefined }));
      await send(bill("e2", 2, 60), bill("e3", 3, 90));
      const { out } = await drop("f2");
      expect(out).toContain(`1 later event for this entry is still parked:\n${id("e3")}`);
      expect(out).toContain(`Retry or drop the earlier event ${id("e2")} first`);
    });

    test("can be dropped if release 0.15.0 parked it again after a drop", async () => {
      const { send, drop, query, listIds } = await setUp();
      await send(bill("e2", 2, 60));
      await drop("e2");
      await query(`insert into parked_events
        select event_id, group_id, 'event:' || event_id, event_type, payload, reason, dropped_at from dropped_events`);
      expect([(await drop("e2")).status, await listIds()]).toEqual([0, []]);
    });
  });

  describe("an unreadable event", () => {
    test("is listed, shown with its exact values and dropped, whatever JSON it has", async () => {
      const { insert, query, relay, run, drop } = await setUp();
      for (const [index, payload] of oddPayloads.entries())
        await insert({ id: id(`f${index}`), type: "expense.amended" }, payload);
      expect(await relay()).toMatchObject({ parked: oddPayloads.length });
      const list = await run("parked list --format json");
      expect([list.status, JSON.parse(list.out).events.length]).toEqual([1, oddPayloads.length]);
      for (const index of oddPayloads.keys()) {
        const event = id(`f${index}`);
        const text = await run(`parked show ${event}`);
        const json = await run(`parked show ${event} --format json`);
        const [row] = await query(
          `select concat_ws(' ', payload::text = $2::text::jsonb::text,
             payload::text = ($3::text::jsonb #> '{events,0,payload}')::text) as same
           from outbox where event_id = $1::uuid`,
          ...[event, text.out.split("under a new id.\n")[1] ?? "", json.out],
        );
        expect(row && getText(row, "same"), `payload ${index}`).toBe("t t");
        expect((await run(`parked retry ${event}`)).err).toContain("not a valid event");
        expect(await drop(`f${index}`)).toMatchObject({ status: 0, err: "" });
      }
    });

    test("has each wrong field named by show and retry, which advise an upgrade only for an unknown type or schema", async () => {
      const { insert, relay, run } = await setUp();
      const cases: readonly [change: object, lines: readonly string[], isNewer?: true][] = [
        [
          { paidBy: undefined, version: "v2", one: 1, two: 2 },
          [
            '$.version: expected a whole number from 1 to 1000000, found "v2"',
            "$.paidBy: expected an array, found nothing",
            "$.one: expected no field of this name",
            "$.two: expected no field of this name",
          ],
        ],
        [{ total: { currency: "EUR", minor: "BIG" } }, ["found the number 9007199254740993"]],
        [{ type: undefined, title: 7 }, ["$.type: expected", "$.title: expected one line"]],
        [{ type: "member.added" }, ["$.type: expected"]],
        [{ type: "expense.halved" }, ['does not know "expense.halved"'], true],
        [{ schema: "evenly.events/9" }, ['does not know "evenly.events/9"'], true],
      ];
      for (const [index, [change, lines, isNewer = false]] of cases.entries()) {
        const event = bill(`f${index}`, 2, 30);
        await insert(event, alter(event, change).replace('"BIG"', "9007199254740993"));
        await relay();
        const { out } = await run(`parked show ${event.id}`);
        const { err } = await run(`parked retry ${event.id}`);
        for (const message of [out, err]) {
          for (const line of lines) expect(message).toContain(line);
          expect(message.includes("upgrade"), message).toBe(isNewer);
        }
      }
    });
  });

  test("record and apply refuse only the event that corrects a parked or dropped one under its id", async () => {
    const { ledger, insert, relay, run, drop } = await setUp();
    const flaws = [
      { total: { currency: "EUR", minor: 3000 } },
      { version: "v2" },
      { version: undefined },
      { id: id("99"), title: "Other" },
      { group: id("99") },
      { total: { currency: "EUR", minor: "1" } },
    ];
    for (const [index, flaw] of flaws.entries()) {
      const bills = (name: string, version = 1) =>
        bill(`${index}${name}${version}`, version, 30, `${index}${name}`);
      const corrected = bills("a", 2);
      await insert(bills("a"), encodePayload(bills("a")));
      await insert(corrected, alter(corrected, flaw));
      expect(await relay()).toMatchObject({ parked: 1 });
      for (const [first, second] of ["bc", "de"]) {
        const recorded = await recordAll(ledger, [corrected, bills(`${first}`)]);
        expect(recorded.map(({ ok }) => ok)).toEqual([false, true]);
        const csv = encodeEvents({
          schema: "evenly.events/2",
          groups: [],
          events: [corrected, bills(`${second}`)],
        });
        const { out } = await run("apply events.json --data own", { csv, file: "events.json" });
        expect(out).toMatch(
          /^refused .* under a new id\napplied .*\n1 applied, 0 parked, 1 refused/,
        );
        await drop(`${index}a2`);
      }
      expect(await recordAll(ledger, [{ ...corrected, id: id(`${index}f`) }])).toEqual([
        { ok: true, value: "recorded" },
      ]);
    }
  });

  test("apply delivers a parked event whose payload had only a wrong id, until it is dropped, and record refuses it", async () => {
    const { ledger, insert, relay, drop, listIds, readCredit } = await setUp();
    const [parked, dropped] = [bill("e1", 1, 30), bill("f1", 1, 60, "2")];
    for (const event of [parked, dropped]) await insert(event, alter(event, { id: id("99") }));
    await relay();
    await drop("f1");
    expect(await recordAll(ledger, [parked])).toMatchObject([{ error: { code: "id_taken" } }]);
    const file = { ...eventsFile(), events: [parked, dropped] };
    expect(await applyEventsFile(ledger, file, { live: testIdsAndClock("again") })).toMatchObject({
      value: [{ tag: "applied" }, { tag: "refused" }],
    });
    expect([await readCredit(), await listIds()]).toEqual(["Ann 20.00 EUR", []]);
  });

  test("status lists a consumer as behind after a rebase, and the consumer receives every event again", async () => {
    const { ledger, send } = await setUp();
    await send(bill("e1", 1, 30), bill("e2", 2, 60));
    const consume = () => relayBatch(ledger, { consumer: "mail", size: 9 }, async () => undefined);
    await consume();
    await rebaseOutbox(ledger, "moved");
    expect((await readStatus(ledger)).consumers).toMatchObject([
      { name: "ledger", lag: 0 },
      { name: "mail", lag: 2, isCopied: false },
    ]);
    expect([await consume(), await consume()]).toEqual([2, 0]);
  });
}
