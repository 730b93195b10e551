import { relayBatch } from "../../ledger/delivery/outbox.ts";
import { getText } from "../../ledger/store/row.ts";
import type { BenchmarkDefinition, Measurements, Sample } from "../harness/definition.ts";
import { measureWallTime } from "../harness/timing.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

const eventCount = 100_000;
const batchSize = 1000;
const nilUuid = "00000000-0000-0000-0000-000000000000";

/**
 * Measures relaying the events in the outbox table to a no-op consumer, including the relay's ordering and checkpoint
 * writes. The baseline (`reference`) only reads the same rows.
 */
export const relayBenchmark: BenchmarkDefinition = {
  name: "relaying",
  slow: true,
  figures: [
    {
      id: "ledger/relay",
      unit: "per second",
      better: "more",
      target: { of: "value", limit: 75_000 },
    },
  ],
  measure: (rounds) => withLedgerServer((server) => measureRelay(server, rounds)),
};

async function measureRelay({ ledger }: BenchServer, rounds: number): Promise<Measurements> {
  await ledger.transaction("owner", (session) =>
    session.script(`
      insert into outbox (event_id, group_id, event_type, payload)
      select gen_random_uuid(), gen_random_uuid(), 'expense.created', '{"version": 1}'
      from generate_series(1, ${eventCount});
      analyze outbox`),
  );
  const samples: Sample[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const options = { consumer: `bench ${round}`, size: batchSize };
    const relayMs = await measureWallTime(async () => {
      while ((await relayBatch(ledger, options, async () => undefined)) > 0);
    });
    const readMs = await measureWallTime(async () => {
      let afterId: string | undefined = nilUuid;
      while (afterId !== undefined) afterId = await readPage(ledger, afterId);
    });
    const perSecond = (ms: number) => (eventCount / ms) * 1000;
    samples.push({ value: perSecond(relayMs), reference: perSecond(readMs) });
  }
  return { figures: { "ledger/relay": samples } };
}

/**
 * Reads the page of rows that follows `afterId`, with the relay's ordering and columns. Returns the id of the last
 * row, or undefined if the page is empty.
 */
async function readPage(
  ledger: BenchServer["ledger"],
  afterId: string,
): Promise<string | undefined> {
  const rows = await ledger.transaction("snapshot", (session) =>
    session.query(
      `select event_id::text as event, group_id::text as "group", event_type as type,
         payload::text as payload, epoch, inserted_xid::text as xid
       from outbox where event_id > $1::uuid order by event_id limit $2::integer`,
      [afterId, batchSize],
    ),
  );
  const lastRow = rows.at(-1);
  return lastRow === undefined ? undefined : getText(lastRow, "event");
}
