import { formatCount } from "@receipts/formats/text/plural.ts";
import { appendJournal } from "../../ledger/journal/append.ts";
import { appendAll } from "../../ledger/journal/append-all.ts";
import { tryTransaction } from "../../ledger/store/try-transaction.ts";
import type {
  BenchmarkDefinition,
  FigurePlan,
  Measurements,
  Sample,
} from "../harness/definition.ts";
import { measureWallTime } from "../harness/timing.ts";
import { assertOk, createInitialDrafts, createRandomDraft, idsAndClock } from "./drafts.ts";
import { openPgledger } from "./pgledger.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

const clientCounts = [1, 8, 16] as const;
const batchSize = 100;
/** How long each workload runs in a round. */
const trialSeconds = 1.5;

const throughputFields = { unit: "per second", better: "more" } as const;

/**
 * Compares appending a journal (one double-entry transaction) with a transfer in pgledger, another PostgreSQL ledger.
 * Each takes one function call and one durable commit. Also compares batched appends with single ones. The environment
 * variable PGLEDGER gives the path of a pgledger checkout.
 */
export const appendBenchmark: BenchmarkDefinition = {
  name: "appending",
  slow: true,
  figures: [
    ...clientCounts.map(
      (clients): FigurePlan => ({
        id: `ledger/append-transfer-${clients}`,
        title: createTitle(clients),
        ...throughputFields,
        reference: {
          en: "pgledger's transfer function, with the same lock contention",
          ja: "pgledger の振替関数の呼び出し 1 回（ロックの競合は同じ）",
        },
        target: { of: "ratio", limit: 1.3 },
      }),
    ),
    {
      id: "ledger/append-batch",
      title: {
        en: "appending journals in batches of 100, 1 client",
        ja: "仕訳 100 件ずつの追記（クライアント 1）",
      },
      ...throughputFields,
      reference: { en: "appending one journal at a time", ja: "1件ずつ" },
      target: { of: "ratio", limit: 8 },
    },
  ],
  measure: (rounds) => withLedgerServer((server) => measureAppend(server, rounds)),
};

function createTitle(clients: number): FigurePlan["title"] {
  return {
    en: `evenly: appending journals, ${formatCount(clients, "client")}`,
    ja: `evenly：仕訳の追記（クライアント ${clients}）`,
  };
}

/** A call to measure, and the number of journals or transfers that it writes. */
type Workload = { readonly run: () => Promise<unknown>; readonly itemsPerCall: number };

async function measureAppend({ ledger, url }: BenchServer, rounds: number): Promise<Measurements> {
  // The CLI and the library both append inside a transaction, so the measurement includes BEGIN and COMMIT.
  const singleAppend = {
    run: () =>
      assertOk(
        tryTransaction(ledger, "append", (session) =>
          appendJournal(session, createRandomDraft(), idsAndClock),
        ),
      ),
    itemsPerCall: 1,
  };
  const batchAppend = {
    run: () =>
      assertOk(
        tryTransaction(ledger, "append", (session) =>
          appendAll(session, Array.from({ length: batchSize }, createRandomDraft), idsAndClock),
        ),
      ),
    itemsPerCall: batchSize,
  };
  // Create the balance rows before measuring, because pgledger's accounts also exist beforehand.
  await assertOk(
    tryTransaction(ledger, "append", (session) =>
      appendAll(session, createInitialDrafts(), idsAndClock),
    ),
  );
  const pgledgerCheckout = process.env["PGLEDGER"];
  const pgledger = pgledgerCheckout ? await openPgledger(pgledgerCheckout, url) : undefined;
  const transfer = pgledger && { run: pgledger.transfer, itemsPerCall: 1 };
  try {
    for (const workload of [transfer, singleAppend, batchAppend])
      if (workload !== undefined) await measureRate(workload, 8);
    await ledger.transaction("owner", (owner) => owner.script("analyze"));
    const figures: Record<string, Measurements["figures"][string]> = {};
    for (const clients of clientCounts) {
      figures[`ledger/append-transfer-${clients}`] =
        transfer === undefined
          ? { why: "no-pgledger", detail: null }
          : await compareWorkloads(singleAppend, transfer, { clients, rounds });
    }
    figures["ledger/append-batch"] = await compareWorkloads(batchAppend, singleAppend, {
      clients: 1,
      rounds,
    });
    return { figures };
  } finally {
    await pgledger?.close();
  }
}

/**
 * Runs a workload and its baseline (`reference` in the samples) alternately, after one unmeasured round that opens
 * their connections.
 */
async function compareWorkloads(
  workload: Workload,
  baseline: Workload,
  { clients, rounds }: { readonly clients: number; readonly rounds: number },
): Promise<readonly Sample[]> {
  const samples: Sample[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    samples.push({
      reference: await measureRate(baseline, clients),
      value: await measureRate(workload, clients),
    });
  }
  return samples.slice(1);
}

/** Returns the throughput in journals or transfers per second. */
async function measureRate({ run, itemsPerCall }: Workload, clients: number): Promise<number> {
  let completedItems = 0;
  const elapsedMs = await measureWallTime(async () => {
    const deadline = performance.now() + trialSeconds * 1000;
    const runClient = async () => {
      while (performance.now() < deadline) {
        await run();
        completedItems += itemsPerCall;
      }
    };
    await Promise.all(Array.from({ length: clients }, runClient));
  });
  return (completedItems / elapsedMs) * 1000;
}
