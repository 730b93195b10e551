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
/** How long each workload runs in a round. */
const trialSeconds = 1.5;

/**
 * Compares appending a journal (one double-entry transaction) with a transfer in pgledger, another PostgreSQL ledger.
 * Each takes one function call and one durable commit. The environment variable PGLEDGER gives the path
 * of a pgledger checkout.
 */
export const appendBenchmark: BenchmarkDefinition = {
  name: "appending",
  slow: true,
  figures: clientCounts.map(
    (clients): FigurePlan => ({
      id: `ledger/append-transfer-${clients}`,
      unit: "per second",
      better: "more",
      target: { of: "ratio", limit: 1.3 },
    }),
  ),
  measure: (rounds) => withLedgerServer((server) => measureAppend(server, rounds)),
};

/** A call that writes one journal or transfer. */
type Workload = () => Promise<unknown>;

async function measureAppend({ ledger, url }: BenchServer, rounds: number): Promise<Measurements> {
  // The CLI and the library both append inside a transaction, so the measurement includes BEGIN and COMMIT.
  const append = () =>
    assertOk(
      tryTransaction(ledger, "append", (session) =>
        appendJournal(session, createRandomDraft(), idsAndClock),
      ),
    );
  // Create the balance rows before measuring, because pgledger's accounts also exist beforehand.
  await assertOk(
    tryTransaction(ledger, "append", (session) =>
      appendAll(session, createInitialDrafts(), idsAndClock),
    ),
  );
  const pgledgerCheckout = process.env["PGLEDGER"];
  const pgledger = pgledgerCheckout ? await openPgledger(pgledgerCheckout, url) : undefined;
  const transfer = pgledger?.transfer;
  try {
    for (const workload of [transfer, append])
      if (workload !== undefined) await measureRate(workload, 8);
    await ledger.transaction("owner", (owner) => owner.script("analyze"));
    const figures: Record<string, Measurements["figures"][string]> = {};
    for (const clients of clientCounts) {
      figures[`ledger/append-transfer-${clients}`] =
        transfer === undefined
          ? { why: "no-pgledger", detail: null }
          : await compareWorkloads(append, transfer, { clients, rounds });
    }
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
async function measureRate(run: Workload, clients: number): Promise<number> {
  let completedItems = 0;
  const elapsedMs = await measureWallTime(async () => {
    const deadline = performance.now() + trialSeconds * 1000;
    const runClient = async () => {
      while (performance.now() < deadline) {
        await run();
        completedItems += 1;
      }
    };
    await Promise.all(Array.from({ length: clients }, runClient));
  });
  return (completedItems / elapsedMs) * 1000;
}
