import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { declareGroups } from "../../ledger/delivery/apply.ts";
import { recordAll } from "../../ledger/delivery/record.ts";
import { appendAll } from "../../ledger/journal/append-all.ts";
import { type EventsFile, encodeEvents } from "../../lib/formats/ledger/events.ts";
import { toMinor } from "../../lib/formats/ledger/minor.ts";
import type { BenchmarkDefinition, Measurements, Sample } from "../harness/definition.ts";
import { measureWallTime } from "../harness/timing.ts";
import {
  assertOk,
  createRandomDraft,
  idsAndClock,
  listEventGroups,
  newId,
  randomBelow,
} from "./drafts.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

const eventCount = 20_000;
const batchSize = 100;

const sharedFields = {
  unit: "per second",
  better: "more",
  reference: {
    en: "appending the same number of journals through the library, in batches of 100",
    ja: "同じ数の仕訳をライブラリで 100 件ずつ追記",
  },
  target: { of: "ratio", limit: 0.5 },
} as const;

/**
 * Measures the throughput of `evenly apply` and `evenly relay` on new events, from process start to exit. The baseline
 * (`reference`) appends the same number of journals through the library.
 */
export const deliveryBenchmark: BenchmarkDefinition = {
  name: "handing",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "ledger/apply-command",
      title: {
        en: "`evenly apply` on 20,000 expenses, including startup",
        ja: "支出 20,000 件の `evenly apply`（プログラムの起動を含む）",
      },
      ...sharedFields,
    },
    {
      id: "ledger/relay-command",
      title: {
        en: "`evenly relay` on 20,000 expenses, including startup",
        ja: "支出 20,000 件の `evenly relay`（プログラムの起動を含む）",
      },
      ...sharedFields,
    },
  ],
  measure: (rounds) => withLedgerServer((server) => measureDelivery(server, rounds)),
};

async function measureDelivery(server: BenchServer, rounds: number): Promise<Measurements> {
  const directory = mkdtempSync(path.join(tmpdir(), "bench-events-"));
  const file = path.join(directory, "events.json");
  const samples: Record<"apply" | "relay", Sample[]> = { apply: [], relay: [] };
  try {
    for (let round = 0; round < rounds; round += 1) {
      const reference = await measureAppendRate(server);
      writeFileSync(file, encodeEvents(generateExpenses()));
      const applyRate = await measureCommandRate(server, "apply", file);
      samples.apply.push({ value: applyRate, reference });
      const { groups, events } = generateExpenses();
      await assertOk(declareGroups(server.ledger, groups));
      await recordAll(server.ledger, events);
      samples.relay.push({ value: await measureCommandRate(server, "relay"), reference });
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
  return {
    figures: { "ledger/apply-command": samples.apply, "ledger/relay-command": samples.relay },
  };
}

async function measureAppendRate({ ledger }: BenchServer): Promise<number> {
  const elapsedMs = await measureWallTime(async () => {
    for (let appendedCount = 0; appendedCount < eventCount; appendedCount += batchSize) {
      const drafts = Array.from({ length: batchSize }, createRandomDraft);
      await ledger.transaction("append", (session) =>
        assertOk(appendAll(session, drafts, idsAndClock)),
      );
    }
  });
  return (eventCount / elapsedMs) * 1000;
}

/** Runs a command as a process, and returns its throughput in events per second. */
async function measureCommandRate(
  { url }: BenchServer,
  ...args: readonly string[]
): Promise<number> {
  const program = path.join(import.meta.dirname, "../../ledger/evenly.mjs");
  const elapsedMs = await measureWallTime(async () => {
    const child = spawn(process.execPath, [program, ...args, "--database", url], {
      stdio: ["ignore", "ignore", "inherit"],
    });
    const [status] = await once(child, "exit");
    if (status !== 0) throw new Error(`evenly ${args[0]} ended with ${status}`);
  });
  return (eventCount / elapsedMs) * 1000;
}

/** Generates expenses in which one member paid for three people, like the journals that the baseline appends. */
function generateExpenses(): EventsFile {
  const groups = listEventGroups();
  const timestamp = new Date().toISOString();
  const events = Array.from({ length: eventCount }, (): EventsFile["events"][number] => {
    const { id: group, members } = groups[randomBelow(groups.length)] ?? { id: "", members: [] };
    const memberIds = members.map(({ id }) => id);
    return {
      type: "expense.created",
      id: newId(),
      at: timestamp,
      group,
      expense: newId(),
      version: 1,
      date: "2026-10-03",
      title: "Supper",
      total: { currency: "EUR", minor: toMinor(900n) },
      paidBy: [{ member: memberIds[0] ?? "", minor: toMinor(900n) }],
      split: { mode: "equal", among: memberIds },
    };
  });
  return { schema: "evenly.events/1", groups, events };
}
