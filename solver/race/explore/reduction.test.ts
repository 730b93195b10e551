import { createHash } from "node:crypto";
import type { Race } from "@receipts/formats/solver/race.ts";
import { passesOf, turnsAt } from "@receipts/formats/solver/race-walk.ts";
import fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { raceLevel } from "../race-level.ts";
import { writeRace } from "../result/write-race.ts";
import { inDatabase } from "../run/database.ts";
import { asText, connect, isFromServer } from "../run/session.ts";
import type { Call } from "../run/side.ts";
import { openWorld } from "../run/world.ts";
import { type Server, startServer } from "../server/start-server.ts";
import {
  features,
  type Program,
  programRule,
  programSchema,
  programsWith,
} from "./programs.testing.ts";

// The nightly workflow sets RACE_PROGRAMS and TEST_SEED to try more and larger programs.
const numRuns = Number(process.env["RACE_PROGRAMS"] ?? 1);
const ordersMax = numRuns > 1 ? 130 : 20;

let server: Server;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

test.for(Object.keys(features))(
  "the reduction finds the same tree as running every interleaving, for generated programs with %s",
  async (feature) => {
    // Each feature gets its own seed, so that the features do not share their choices.
    const seed =
      (fc.readConfigureGlobal().seed ?? 0) * 100 + Object.keys(features).indexOf(feature);
    const law = fc.asyncProperty(programsWith(feature, ordersMax), expectSameTree);
    await fc.assert(law, { numRuns, seed, endOnFailure: true });
  },
);

test("a table that is committed to and then locked against readers has the same rows in both trees", () =>
  expectSameTree({
    level: "read committed",
    sides: [
      ["begin", "lock table b", "select n from a", "commit"],
      ["update b set n = 9", "update a set n = 1"],
    ],
  }));

test.for([
  ["an autocommit write", ["update b set n = 9", "begin", "select n from a", "commit"]],
  ["COMMIT", ["begin", "update b set n = 9", "commit", "begin", "select n from a", "commit"]],
] as const)("%s that is followed at once by BEGIN gives the same rows in both trees", ([, first]) =>
  expectSameTree({ level: "read committed", sides: [first, ["select n from b"]] }),
);

// A failed statement in `programSchema` could have read transaction ids, which makes all commits dependent.
const deferredKeys = `create table b (n int); create table early (at timestamptz); create table exact (at timestamptz);
  create table loose (id int primary key); create table tied (loose int references loose initially deferred);
  insert into loose values (1), (2); insert into tied values (2)`;

test.for([
  ["insert into tied values (1)", "delete from loose where id = 1"],
  ["insert into loose values (3)", "insert into tied values (3)"],
  ["delete from tied", "delete from loose where id = 2"],
  ["insert into tied values (1)", "select id from loose order by id for update skip locked"],
])("a deferred foreign key gives the same tree for %s against %s", async (statements) => {
  const inBlocks = statements.map((text) => ["begin", text, "select n from b", "commit"]);
  for (const sides of [inBlocks, [inBlocks[0] ?? [], statements.slice(1)]]) {
    await expectSameTree({ level: "read committed", sides, schema: deferredKeys });
  }
});

async function expectSameTree(program: Program): Promise<void> {
  const [reduced, each] = await raceBothWays(program);
  // This note would mean that the reduction noticed its own mistake, and was dropped.
  expect(String(reduced.levels[0]?.notes)).not.toContain("No interleaving was skipped");
  expect(each.levels[0]?.undecided).toBeNull();
  expect(summaryOf(reduced)).toEqual(summaryOf(each));
}

function raceBothWays({
  level,
  sides,
  schema = programSchema,
}: Program): Promise<readonly [Race, Race]> {
  return inDatabase(server.directory, async (place) => {
    const client = await connect(place);
    await client.query(schema);
    await client.end();
    const world = await openWorld(place, { sides: sides.length });
    const calls = sides.map(callOf);
    const judge = async () => {
      const { rows } = await world.observer.query({ text: programRule, rowMode: "array" });
      return rows[0]?.[0] === true ? [] : [0];
    };
    const race = async (isEach: boolean) => {
      const varying = { columns: new Set<string>(), places: new Set<string>() };
      const found = await raceLevel(world, calls, { level, judge, varying, isEach, runsMax: 2000 });
      const source = { path: "", sha256: "" };
      const head = { source, title: "", transactions: calls.map(({ name }) => name), rules: [] };
      return writeRace(world, head, [{ level, ...found }], varying);
    };
    try {
      return [await race(false), await race(true)];
    } finally {
      await world.close();
    }
  });
}

/** Returns a call that goes on after an error, so that failed transactions are explored too. */
function callOf(statements: readonly string[], side: number): Call {
  return {
    name: `side ${side}`,
    run: async (open) => {
      const connection = await open();
      let read = "0";
      for (const statement of statements) {
        const query = { text: statement.replace(":n", read), types: asText };
        const result = await connection.query(query).catch((error: unknown) => {
          if (!isFromServer(error)) throw error;
        });
        const rows: readonly object[] = Reflect.get(result ?? {}, "rows") ?? [];
        read = Object.values(rows[0] ?? {}).find((value) => /^\d+$/.test(value)) ?? read;
      }
    },
  };
}

/** Returns the counts of each pass, and a digest of every statement, answer and committed row in its tree. */
function summaryOf(race: Race) {
  const digests = new Map<number, string>();
  const digestOf = (node: number): string => {
    const known = digests.get(node);
    if (known !== undefined) return known;
    const turns = turnsAt(race, node).map(({ committed, next, ...turn }) => ({
      ...turn,
      // Times and ids are masked only where an order was repeated, so only these rows' number is compared.
      committed: committed.map(({ name, rows }) => (/early|exact/.test(name) ? rows.length : rows)),
      next: digestOf(next),
    }));
    const text = JSON.stringify(turns.length > 0 ? turns : race.nodes[node]);
    digests.set(node, createHash("sha256").update(text).digest("hex"));
    return digestOf(node);
  };
  return race.levels
    .flatMap(passesOf)
    .map(({ start, ...pass }) => ({ ...pass, tree: digestOf(start) }));
}
