import type pg from "pg";
import { afterEach, beforeAll, expect, test, vi } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { expectNoRace, raceDatabase } from "../../expect-no-race.ts";
import type { RaceOptions } from "../../front-ends/functions/types.ts";
import { createCommandRunner, createCounterFile, createShopFlags } from "./command.testing.ts";

const runCommand = await createCommandRunner();
afterEach(() => void vi.restoreAllMocks());

const findSchedule = (text: string) =>
  /replay:? "?((?:rc|rr|ser)\b[\w.-]*\w)/.exec(text)?.[1] ?? "";

const increment = "select n from counter; update counter set n = /*n*/0 + 1;";
const lostUpdate = createCounterFile(`begin; ${increment} commit;`);
let schedule = "";
beforeAll(async () => {
  schedule = findSchedule((await runCommand(lostUpdate)).out);
});

test("a failing race file prints a schedule whose replay fails with the same steps", async () => {
  expect(schedule).toMatch(/^rc-a1b3a2-/);
  const { status, out, error } = await runCommand(lostUpdate, { replay: schedule });
  expect({ status, error }).toEqual({ status: 1, error: "" });
  expect(out).toMatch(/^The replayed interleaving of ana and ben at read committed fails\n/);
  expect(out).toContain("counter: n 1");
});

test("with --format json, the schedule goes to standard error", async () => {
  const { out, error } = await runCommand(lostUpdate, { format: "json" });
  expect(JSON.parse(out).schema).toBe("yichus.race/1");
  expect(findSchedule(error)).toBe(schedule);
});

test("a replay that passes says that it checked one interleaving", async () => {
  const relaxed = lostUpdate.replace("n = 2", "n > 0");
  const { status, out } = await runCommand(relaxed, { replay: schedule });
  expect(status).toBe(0);
  expect(out).toContain("passes; no other interleaving was checked");
});

test("a replay runs at the level of its schedule, and fails for a database error only with --strict", async () => {
  const anyValue = lostUpdate.replace("n = 2", "n > 0");
  const found = await runCommand(anyValue, { levels: ["repeatable read"], strict: true });
  const replay = findSchedule(found.out);
  expect(await runCommand(anyValue, { replay, strict: true })).toMatchObject({
    status: 1,
    out: expect.stringContaining("40001"),
  });
  expect((await runCommand(anyValue, { replay })).status).toBe(0);
});

test("a failure of the second pass is replayed with overlapping autocommit writes", async () => {
  const file = createCounterFile(
    "insert into counter select 1 where (select sum(n) from counter) = 0;",
  ).replace("n = 2 from", "sum(n) = 1 from");
  const replay = findSchedule((await runCommand(file)).out);
  expect(replay).toMatch(/^rc\.o-/);
  expect((await runCommand(file, { replay })).status).toBe(1);
});

test("a schedule fits only if --ignore-order ids is given as it was in the race", async () => {
  const ignoreOrder = ["ids"] as const;
  const replay = findSchedule((await runCommand(lostUpdate, { ignoreOrder })).out);
  expect((await runCommand(lostUpdate, { replay, ignoreOrder })).status).toBe(1);
  for (const options of [{ replay }, { replay: schedule, ignoreOrder }])
    expect(await runCommand(lostUpdate, options)).toMatchObject({
      status: 2,
      error: expect.stringMatching(
        /does not fit: it is for a race with(?:out)? --ignore-order ids/,
      ),
    });
});

test("an interleaving that leaves a call blocked is replayed, and still checked for changed statements", async () => {
  const file = createCounterFile("select pg_advisory_lock(1);");
  const replay = findSchedule((await runCommand(file)).out);
  expect((await runCommand(file, { replay })).out).toContain("is blocked forever");
  expect((await runCommand(file.replaceAll("lock(1)", "lock(2)"), { replay })).status).toBe(2);
});

test.for([
  ["a1b3a1", "it ends after 5 steps, when ana can still continue"],
  ["a1b3a3", "it has 7 steps, and no call can continue after step 6"],
  ["a1b4a1", "step 5 belongs to ben, which has finished or is waiting"],
  ["a1c3a2", 'it has a step for call 3 ("c")'],
  ["a3b3", "the statements of ben have changed"],
])("the steps %s are an error", async ([steps = "", message = ""]) => {
  const replay = schedule.replace("a1b3a2", steps);
  expect(await runCommand(lostUpdate, { replay })).toEqual({
    status: 2,
    out: "",
    error: expect.stringContaining(message),
  });
});

test.for([
  ["a renamed call", "transaction ben", "transaction bob", "calls with other names"],
  ["another call", "-- rule", "-- transaction cy\nselect 1;\n-- rule", "it is for 2 calls"],
  ["another statement", "commit;", "select 1; commit;", "it ends after 6 steps"],
  ["a changed BEGIN", "begin;", "begin isolation level serializable;", "does not fit"],
])("a schedule does not fit a file with %s", async ([, from = "", to = "", message = ""]) => {
  expect(await runCommand(lostUpdate.replace(from, to), { replay: schedule })).toEqual({
    status: 2,
    out: "",
    error: expect.stringContaining(message),
  });
});

test("changed statements are an error although the rule would hold, and the message has a schedule that fits", async () => {
  const fixed = lostUpdate.replaceAll("/*n*/0", "n");
  const { status, error } = await runCommand(fixed, { replay: schedule });
  expect(status).toBe(2);
  expect(error).toContain("the statements of ana and ben have changed");
  expect((await runCommand(fixed, { replay: findSchedule(error) })).status).toBe(0);
});

test.for([
  [{ first: true }, "--first"],
  [{ runs: 5 }, "--runs"],
  [{ result: "race.json" }, "--result"],
  [{ report: "race.html" }, "--report"],
  [{ expect: "race.json" }, "--expect"],
  [{ format: "json" }, "--format json"],
  [{ levels: ["serializable"] }, "is for read committed, not for serializable"],
  [{ replay: "" }, "not a schedule"],
] as const)("--replay is refused with %j", async ([options, message]) => {
  expect(await runCommand(lostUpdate, { replay: schedule, ...options })).toEqual({
    status: 2,
    out: "",
    error: expect.stringContaining(message),
  });
});

test.for([...nightly(["buy", /^rc-/]), ["expiring/users", /^rc\.c-/]] as const)(
  "the replay of an application's /%s shows its output, and fails as the race did",
  async ([route, pattern]) => {
    const found = await runCommand(undefined, { ...createShopFlags(route), first: true });
    const replay = findSchedule(found.out);
    expect(replay).toMatch(pattern);
    expect(found.error).not.toContain("booting");
    const { status, error } = await runCommand(undefined, { ...createShopFlags(route), replay });
    expect(error).toMatch(/\[ana\] booting\n\[ben\] booting\n.*warming up.*the replay starts/s);
    expect(status).toBe(1);
  },
);

const getMessage = (options: RaceOptions) =>
  expectNoRace(options).then(
    () => "passed",
    (error: Error) => error.message,
  );

function createCounterRace(work: (pool: pg.Pool) => unknown): RaceOptions {
  vi.spyOn(console, "warn").mockImplementation(() => undefined);
  return {
    schema: "create table counter (n int); insert into counter values (0)",
    calls: { ana: work, ben: work },
    rule: async (db) => (await db.query("table counter")).rows[0].n === 2,
  };
}

test.for(["pool", ...nightly("proxy")])(
  "expectNoRace replays a failure through the %s",
  async (backend) => {
    let clause = "";
    const race = {
      ...createCounterRace(async (pool) => {
        const { rows } = await pool.query(`select n from counter ${clause}`);
        await pool.query("update counter set n = $1", [rows[0].n + 1]);
      }),
      ...(backend === "proxy" && { database: await raceDatabase() }),
    };
    const replay = findSchedule(await getMessage(race));
    expect(await getMessage({ ...race, replay })).toContain("at read committed fails");
    expect(await expectNoRace({ ...race, replay, rule: () => true })).toEqual({
      orders: "1",
      runs: 1,
      notes: [expect.stringContaining("one interleaving only")],
    });
    expect(vi.spyOn(console, "warn")).toHaveBeenLastCalledWith(
      expect.stringContaining("one interleaving only"),
    );
    expect(await getMessage({ ...race, replay, first: true })).toContain("combined with first");
    const short = replay.replace("b2a1", "b1");
    expect(await getMessage({ ...race, replay: short })).toContain("it ends after 2 steps");
    clause = "limit 1";
    expect(await getMessage({ ...race, replay })).toContain("have changed");
  },
);

test("a failure that needs parallel queries in reverse order is replayed in that order", async () => {
  const race = createCounterRace((pool) =>
    Promise.all([1, 2].map((n) => pool.query(`update counter set n = ${n}`))),
  );
  const replay = findSchedule(await getMessage(race));
  expect(replay).toMatch(/^rc\.r-/);
  expect(await getMessage({ ...race, replay })).toContain("at read committed fails");
});
