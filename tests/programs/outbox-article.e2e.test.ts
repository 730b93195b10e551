import { readFileSync } from "node:fs";
import { decodeRace } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps, type ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import type pg from "pg";
import { afterAll, beforeAll, expect, test } from "vitest";
import { connect } from "../../race/database/session.ts";
import { type RaceServer, startServer } from "../../race/database/start-server.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { readWrites } from "../../site/views/race/outbox/outbox-writes.ts";

// Checks the parts of the outbox article that no run records against a PostgreSQL server.

const read = (file: string) => readFileSync(inRoot(file), "utf8");
const race = decodeRace(read("accepted/race/relay-by-position/race.json"));

let server: RaceServer;
let owner: pg.Client;
let clients: readonly pg.Client[] = [];
beforeAll(async () => {
  server = await startServer();
  owner = await openClient();
  clients = await Promise.all(race.transactions.map(openClient));
});
afterAll(async () => {
  await Promise.all([owner, ...clients].map((client) => client.end()));
  await server.stop();
});

test("the panel derives the IDs, positions and sequence numbers that PostgreSQL assigns, in all 98 interleavings", async () => {
  const [setup = ""] = read("content/demos/race/relay-by-position.sql").split("-- transaction");
  await owner.query(`${setup} alter table events add id xid8 default pg_current_xact_id()`);
  const interleavings = listInterleavings(race.levels[0]?.start ?? -1);
  expect(interleavings).toHaveLength(98);
  for (const steps of interleavings) {
    await owner.query(`delete from events; delete from delivered; update bill set version = 0;
      select setval('events_seq_seq', 1, false)`);
    await execute(steps);
    const { rows } = await owner.query(`
      select amount::text, id::text::int - base as id, position::text::int - base as position, seq::int
      from events, (select min(id::text::int) - 1 as base from events) as first order by id`);
    const { writes } = readWrites(steps, { hasWatermark: true, hasBill: true, hasPosition: true });
    expect(writes.map(({ value, id, place }) => ({ amount: value, id, ...place }))).toEqual(rows);
  }
});

function openClient(): Promise<pg.Client> {
  return connect({ host: server.directory, database: "postgres" });
}

function listInterleavings(node: number): readonly (readonly ResolvedStep[])[] {
  const steps = getOutgoingSteps(race, node);
  if (steps.length === 0) return [[]];
  return steps.flatMap((step) => listInterleavings(step.nextNode).map((rest) => [step, ...rest]));
}

/** Sends each step's statement, and waits for the statements that the recorded step completes. */
async function execute(steps: readonly ResolvedStep[]): Promise<void> {
  const pending = new Map<number, Promise<unknown> | undefined>();
  for (const { participantIndex, statement, responses, isWaiting } of steps) {
    const client = clients[participantIndex];
    if (statement.begin !== undefined) await client?.query(statement.begin);
    pending.set(participantIndex, client?.query(statement.text));
    if (isWaiting) await expect.poll(countWaiting, { interval: 1 }).toBe(1);
    for (const response of responses) await pending.get(response.participantIndex);
  }
}

async function countWaiting(): Promise<number | null> {
  return (await owner.query("select from pg_locks where not granted")).rowCount;
}
