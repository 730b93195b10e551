import { expect, test } from "vitest";
import { type Claim, claims, toRaceOptions } from "../../examples/ledger-races/claims.ts";
import { applyEventsFile } from "../../ledger/delivery/apply.ts";
import { deliverEvent } from "../../ledger/delivery/deliver.ts";
import { recordEvent } from "../../ledger/delivery/record.ts";
import type { Database, Session } from "../../ledger/store/database.ts";
import { createPoolDatabase } from "../../ledger/store/postgres.ts";
import { eventsFile, expense, id, testIdsAndClock } from "../../ledger/testing/event-fixtures.ts";
import { expectNoRace } from "../../race/expect-no-race.ts";
import type { RaceOptions } from "../../race/front-ends/functions/types.ts";
import { nightly } from "../support/nightly.ts";

// The build checks that each claim holds. These tests check that it holds for the reason that the articles give.

const withoutPositions = "alter table outbox alter column after_xid set default '0'";

const faults = {
  "an event's position is its transaction ID": (claim) =>
    alterSchema(toRaceOptions(claim), claim, withoutPositions),
  "an early transaction ID is an event's position": (claim) =>
    alterSchema(withEarlyId(claim), claim, withoutPositions),
  "the balances table is not locked": (claim) =>
    toRaceOptions(
      claim,
      alterSessions(async (session) => ({
        ...session,
        script: async (sql) => (sql.startsWith("lock table") ? undefined : session.script(sql)),
      })),
    ),
  "the group is not locked": (claim) =>
    alterSchema(
      toRaceOptions(claim),
      claim,
      "create or replace function lock_group(of_group uuid) returns void language sql as ''",
    ),
} satisfies Record<string, (claim: Claim) => RaceOptions>;

test.for([
  ["ordered", "an early transaction ID is an event's position"],
  ["joined", "an event's position is its transaction ID"],
  ["rebuilt", "the balances table is not locked"],
  ["repaired", "the group is not locked"],
  ...nightly(["edited", "an early transaction ID is an event's position"]),
] as const)("the claim %s fails if %s", async ([name, fault]) => {
  const race = expectNoRace({ ...faults[fault](claims[name]), first: true });
  await expect(race).rejects.toThrow("rule failed");
});

test.for(nightly("ordered"))("the claim %s holds with an early transaction ID", async (name) => {
  const { runs } = await expectNoRace(withEarlyId(claims[name]));
  expect(runs).toBeGreaterThan(1);
});

test("the default rule accepts calls whose events interleave, although their positions and numbers differ", async () => {
  const recordTwo = (name: string) => async (ledger: Database) => {
    for (const suffix of [`${name}1`, `${name}2`])
      await recordEvent(
        ledger,
        expense({ event: id(`e${suffix}`), expense: id(suffix), minor: 300n }),
      );
  };
  const race = { ...claims.once.race, calls: { ann: recordTwo("a"), bea: recordTwo("b") } };
  const { rule: _, ...options } = toRaceOptions({ ...claims.once, race });
  const { notes } = await expectNoRace({ ...options, preemptions: 1 });
  expect(notes?.join()).toContain("outbox.after_xid");
});

test("appends to two groups pass with the deferred balance check, and fail with a planted check that takes no lock", async () => {
  const passed = await expectNoRace(raceTwoGroups("count(*) = 2"));
  expect(passed.notes?.join()).not.toContain("deferred triggers");
  const planted = `create function refuse_second() returns trigger language plpgsql as $$ begin
      if (select count(*) from journals) > 1 then raise check_violation; end if;
      return null;
    end $$;
    create constraint trigger only_one after insert on journals initially deferred
      for each row execute function refuse_second()`;
  await expect(expectNoRace(raceTwoGroups("count(*) = 1", planted))).rejects.toThrow(
    /rule failed.*deferred triggers on journals pass/s,
  );
});

test.for(nightly("edited"))("the claim %s, which no build runs, holds", async (name) => {
  const { runs } = await expectNoRace(toRaceOptions(claims[name]));
  expect(runs).toBeGreaterThan(1);
});

/** Races an append to each of two groups. Those to one group take turns, so their deferred triggers cannot overlap. */
function raceTwoGroups(journalsRule: string, planted = ""): RaceOptions {
  const createGroup = (name: string) => ({
    id: id(`${name}0`),
    name,
    members: ["1", "2"].map((number) => ({ id: id(name + number), name: number })),
  });
  const groups = [createGroup("d"), createGroup("f")];
  const calls = groups.map(({ id: group, name, members }) => {
    const [event, among] = [id(`${name}3`), members.map((member) => member.id)];
    const paid = expense({
      event,
      expense: id(`${name}4`),
      minor: 2n,
      payer: id(`${name}1`),
      among,
    });
    return [
      name,
      (ledger: Database) => deliverEvent(ledger, { ...paid, group }, testIdsAndClock(name)),
    ];
  });
  const race: Claim["race"] = {
    schema: async (pool) => {
      await claims.once.race.schema(pool);
      const ledger = createPoolDatabase(pool, {
        isDirect: false,
        resolveRole: async () => undefined,
      });
      await applyEventsFile(ledger, { ...eventsFile(), groups }, { live: testIdsAndClock("race") });
      await pool.query(planted);
    },
    calls: Object.fromEntries(calls),
    rule: async (db) =>
      (await db.query(`select ${journalsRule} as holds from journals`)).rows[0].holds,
  };
  return { ...toRaceOptions({ ...claims.once, race }), preemptions: 1 };
}

/** Returns the race of a claim, in which each writing transaction gets its ID first. */
function withEarlyId(claim: Claim): RaceOptions {
  return toRaceOptions(
    claim,
    alterSessions(async (session) => {
      await session.query("select pg_current_xact_id() is null");
      return session;
    }),
  );
}

function alterSchema(options: RaceOptions, claim: Claim, sql: string): RaceOptions {
  return {
    ...options,
    schema: async (pool) => {
      await claim.race.schema(pool);
      await pool.query(sql);
    },
  };
}

/** Returns a change to a ledger, after which each writing transaction passes its session through `alter` first. */
function alterSessions(alter: (session: Session) => Promise<Session>) {
  return (ledger: Database): Database => ({
    ...ledger,
    transaction: (mode, work, hints) =>
      mode === "append"
        ? ledger.transaction(mode, async (session) => work(await alter(session)))
        : ledger.transaction(mode, work, hints),
  });
}
