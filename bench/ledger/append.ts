import { randomInt, randomUUID } from "node:crypto";
import { add, type Ledger, orThrow, record } from "evenly";
import {
  type BenchmarkDefinition,
  type FigurePlan,
  type Measurements,
  MissingRequirementError,
  type Sample,
} from "../harness/definition.ts";
import { measureWallTime } from "../harness/timing.ts";
import { installPgledger } from "./pgledger.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

const clientCounts = [1, 8, 16] as const;

/** Each write chooses one group at random, so this number sets the lock contention of evenly and of pgledger. */
const groupCount = 2000;

/** How long each workload runs in a round. */
const trialSeconds = 1.5;

/**
 * Compares the library's `add` with a transfer in pgledger, another PostgreSQL ledger. Each takes one durable commit.
 * The environment variable PGLEDGER gives the path of a pgledger checkout.
 */
export const appendBenchmark: BenchmarkDefinition = {
  name: "appending",
  slow: true,
  figures: clientCounts.map(
    (clients): FigurePlan => ({
      id: `ledger/add-clients-${clients}`,
      unit: "per second",
      better: "more",
      target: { of: "ratio", limit: 0.25 },
    }),
  ),
  measure(rounds) {
    const checkout = process.env["PGLEDGER"];
    if (!checkout) throw new MissingRequirementError("no-pgledger");
    return withLedgerServer((server) => measureAdd(server, checkout, rounds));
  },
};

/** A call that writes one expense or transfer. */
type Workload = () => Promise<unknown>;

async function measureAdd(
  { ledger, pool }: BenchServer,
  checkout: string,
  rounds: number,
): Promise<Measurements> {
  const transfer = await installPgledger(checkout, pool, groupCount);
  const groups = await createGroups(ledger);
  let expenseCount = 0;
  const addExpense = async (group = groups[randomInt(groupCount)] ?? "") => {
    const expense = { group, title: "Tea", amount: "6.00 EUR", paid: "Ann" };
    orThrow(await add(ledger, expense, { at: new Date().toISOString(), seed: randomUUID() }));
    expenseCount += 1;
  };
  // A first expense creates the group's balance rows, because pgledger's accounts also exist beforehand.
  for (const group of groups) await addExpense(group);
  // If only a few hundred transfers are analyzed, PostgreSQL keeps a plan that scans them all in each call of pgledger.
  for (let count = 0; count < groupCount; count += 1) await transfer();
  await measureRate(transfer, 8);
  await pool.query("analyze");
  const figures: Record<string, readonly Sample[]> = {};
  for (const clients of clientCounts)
    figures[`ledger/add-clients-${clients}`] = await compareWorkloads(addExpense, transfer, {
      clients,
      rounds,
    });
  const { rows } = await pool.query("select count(*)::int as count from journals");
  if (rows[0].count !== expenseCount)
    throw new Error(`${expenseCount} expenses wrote ${rows[0].count} journals`);
  return { figures };
}

/** Creates groups of three members, and returns their ids. */
async function createGroups(ledger: Ledger): Promise<readonly string[]> {
  const groups = Array.from({ length: groupCount }, (_, index) => ({
    id: randomUUID(),
    name: `Group ${index}`,
    members: ["Ann", "Bea", "Cal"].map((name) => ({ id: randomUUID(), name })),
  }));
  orThrow(await record(ledger, { groups }));
  return groups.map(({ id }) => id);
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

/** Returns the throughput in expenses or transfers per second. */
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
