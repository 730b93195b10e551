import type { Race } from "@receipts/formats/solver/race.ts";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import type pg from "pg";
import { afterEach, expect, test, vi } from "vitest";
import { createCommandRunner, createCounterFile } from "../drivers/replay/command.testing.ts";
import { expectNoRace } from "../expect-no-race.ts";
import type { RaceCommandOptions } from "../front-ends/command-options.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { countBoundedInterleavings } from "../result/outcomes.ts";
import { renderRacePage } from "../result/page/race-page.ts";
import { decodeResult } from "../result/stored-result.ts";
import { compareRaces } from "../result/text/compare.ts";

const runCommand = await createCommandRunner();
afterEach(() => void vi.restoreAllMocks());

const runForResult = async (file: string, options: Partial<RaceCommandOptions> = {}) =>
  decodeResult((await runCommand(file, { ...options, format: "json" })).out);

const lostUpdate = createCounterFile(
  "begin; select n from counter; update counter set n = /*n*/0 + 1; commit;",
);
const boundedHeadline =
  "BOUNDED: no violation in the 2 interleavings with at most 0 preemptions; the others were not checked";

test.for([
  [{ preemptions: 0 }, 0, `committed   ${boundedHeadline}\n`],
  [{ preemptions: 0, strict: true }, 1, `FAILED (--strict): ${boundedHeadline}\n`],
  [
    { preemptions: 1 },
    1,
    "BROKEN with at most 1 preemption; interleavings with more were not checked\n",
  ],
  [{ preemptions: 9 }, 1, "BROKEN in 12 of 14 interleavings\n"],
] as const)(
  "a lost update with %o exits with %i and prints %s",
  async ([options, status, headline]) => {
    expect(await runCommand(lostUpdate, options)).toMatchObject({
      status,
      out: expect.stringContaining(headline),
    });
  },
);

test("a bounded check covers every interleaving within its bound in both passes, and is not taken for a full check", async () => {
  const file = createCounterFile("select n from counter; update counter set n = n + 1;");
  const [full, bounded] = [await runForResult(file), await runForResult(file, { preemptions: 1 })];
  const countWithinBound = (race: Race) =>
    race.levels
      .flatMap(getPasses)
      .map((pass) => countBoundedInterleavings(race, { ...pass, preemptions: 1 }));
  expect(countWithinBound(bounded)).toEqual(countWithinBound(full));
  expect(countWithinBound(bounded)[0]).toBe(4n);
  const pass = { orders: null, undecided: "bounded to 1 preemption", preemptions: 1 };
  expect(bounded.levels).toMatchObject([{ ...pass, overlap: pass }]);
  expect(compareRaces(full, bounded)).toEqual([expect.stringContaining("found no verdict")]);
  expect(renderRacePage(bounded)).toContain("<title>Bounded check, no violation found");
});

const createOwnRowsFile = (statements: string) => `-- setup
create table line (id serial primary key, owner int not null, n int not null);
insert into line (owner, n) values (1, 0), (2, 0), (1, 0), (2, 0);
${[1, 2].map((id) => `-- transaction t${id}\nbegin; ${statements.replaceAll(":me", String(id)).repeat(3)} commit;`).join("\n")}
-- rule: both calls write
select sum(n) = 6 from line;`;

test.for([
  ["ids", "generated ids", "insert into line (owner, n) values (:me, 1) returning id;"],
  [
    "rows",
    "unsorted rows",
    "update line set n = n + 1 where id = :me and owner = :me; select id from line where owner = :me;",
  ],
] as const)(
  "a race that is too large suggests --ignore-order %s, which decides it and is named in the verdict",
  async ([order, subject, statements]) => {
    const file = createOwnRowsFile(statements);
    const undecided = await runCommand(file, { runs: 6 });
    expect(undecided.status).toBe(1);
    expect(undecided.out.match(/--ignore-order \w+/g)).toEqual([`--ignore-order ${order}`]);
    const { status, out } = await runCommand(file, { runs: 6, ignoreOrder: [order] });
    expect(out).toContain(`interleavings, assuming that the order of ${subject} does not matter\n`);
    expect(status).toBe(0);
  },
);

test("with --ignore-order ids, a statement that has waited draws from its own range, and the default rule renames the ids", async () => {
  const insert = "insert into log (n) select n from counter for update returning id;";
  const file = createCounterFile(`begin; ${insert} ${insert} commit;`)
    .replace("-- setup", "-- setup\ncreate table log (id serial primary key, n int);")
    .replace(/-- rule.*/s, "");
  const { levels, answers } = await runForResult(file, { ignoreOrder: ["ids"] });
  expect(levels).toMatchObject([{ broken: "0" }]);
  const ids = answers
    .flat()
    .flatMap(([call, answer]) => ("rows" in answer ? `${call}: ${answer.rows}` : []));
  expect([...new Set(ids)].sort()).toEqual(["0: 1", "0: 2", "1: 10001", "1: 10002"]);
});

test("with --ignore-order ids, a call that exhausts its range stops the race", async () => {
  const file = createCounterFile("select count(nextval('ids')) from generate_series(1, 10001);");
  const { status, error } = await runCommand(
    file.replace("-- setup", "-- setup\ncreate sequence ids;"),
    { ignoreOrder: ["ids"] },
  );
  expect({ status, error }).toEqual({
    status: 2,
    error: expect.stringContaining("too many for a range"),
  });
});

/** Returns two calls that each update a row of their own several times, and then call `onStep`. */
function createJobs(
  stepCount: number,
  onStep: (id: number, step: number) => void = () => undefined,
): RaceOptions {
  const createCall = (id: number) => async (pool: pg.Pool) => {
    for (let step = 1; step <= stepCount; step += 1) {
      await pool.query("update jobs set step = $2 where id = $1", [id, step]);
      onStep(id, step);
    }
  };
  return {
    schema:
      "create table jobs (id int primary key, step int); insert into jobs values (1, 0), (2, 0)",
    calls: { ana: createCall(1), ben: createCall(2) },
  };
}

test("expectNoRace with preemptions passes with a warning, and fails if it is strict", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  const options = { ...createJobs(2), preemptions: 0 };
  expect(await expectNoRace(options)).toMatchObject({ orders: "2", preemptions: 0 });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(boundedHeadline));
  await expect(expectNoRace({ ...options, strict: true })).rejects.toThrow(
    "bounded to 0 preemptions",
  );
});

test.for([
  [{ preemptions: -1 }, "preemptions must be a whole number"],
  [{ ignoreOrder: "ids" }, "ignoreOrder must be a list"],
] as const)("expectNoRace rejects the option %o", async ([option, message]) => {
  await expect(expectNoRace(Object.assign(createJobs(1), option))).rejects.toThrow(message);
});

test("expectNoRace judges a small race by tables, so that it finds a failure in a shared variable", async () => {
  vi.spyOn(console, "warn").mockImplementation(() => undefined);
  let order = "";
  const options = createJobs(3, (id) => {
    order += id;
  });
  const before = () => {
    order = "";
  };
  await expect(
    expectNoRace({ ...options, before, first: false, rule: () => order !== "221112" }),
  ).rejects.toThrow(/^1 of 20 /m);
});

test("expectNoRace judges a race by rows once its runs are used up, with parameters and the default rule", async () => {
  expect(await expectNoRace({ ...createJobs(4), runs: 4, strict: true })).toMatchObject({
    orders: "70",
    overlapping: "12870",
  });
});
