import { applyEventsFile } from "../delivery/apply.ts";
import { listParked, retryParked } from "../delivery/parked.ts";
import { relayRound } from "../delivery/relay.ts";
import type { IdsAndClock } from "../journal/ids-and-clock.ts";
import { createIdsAndClock } from "../journal/ids-and-clock.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { readStatus } from "../reads/status.ts";
import type { Database } from "../store/database.ts";
import type { Fault } from "./fault.ts";
import type { SimulationViolation } from "./final-checks.ts";
import { findGroupViolations, findLedgerViolations } from "./final-checks.ts";
import { generateHistory } from "./random-history.ts";
import type { ClientFailureCounts } from "./simulated-clients.ts";
import { runSimulatedClients } from "./simulated-clients.ts";

export type SimulationResult = ClientFailureCounts & {
  readonly events: number;
  /** The violated invariants. Empty if all hold. */
  readonly violations: readonly SimulationViolation[];
};

/**
 * Runs one random group's history under a fault, lifts the fault, drains the relay and checks that no event is lost or
 * duplicated. On PGlite the seed determines the whole run; on a server, scheduling varies. `runClients` replaces the
 * default clients.
 */
export async function simulate(
  ledger: Database,
  seed: string,
  fault: Fault,
  runClients: typeof runSimulatedClients = runSimulatedClients,
): Promise<SimulationResult> {
  const result = await simulateGroup(ledger, seed, fault, runClients);
  return { ...result, violations: [...result.violations, ...(await findLedgerViolations(ledger))] };
}

/** Like `simulate`, for a caller who verifies the ledger once after many groups. */
export async function simulateGroup(
  ledger: Database,
  seed: string,
  fault: Fault,
  runClients: typeof runSimulatedClients = runSimulatedClients,
): Promise<SimulationResult> {
  const random = seededBits(seed);
  const { events, facts } = generateHistory(random);
  const clock = { at: Date.parse("2026-10-03T10:00:00.000Z") };
  const idsAndClock = createIdsAndClock(() => clock.at, random);
  await applyEventsFile(ledger, events, { live: idsAndClock });
  const counts = await runClients(ledger, { facts, random, clock, fault });
  await fault.lift();
  await drainOutbox(ledger, idsAndClock);
  return {
    events: facts.length,
    ...counts,
    violations: await findGroupViolations(ledger, events.groups[0]?.id ?? "", facts),
  };
}

/** The maximum number of polls to wait for a killed connection to stop holding back the outbox watermark. */
const MAX_POLLS = 1000;

/** Delivers the remaining events and retries the parked ones, after the fault has been lifted. */
async function drainOutbox(ledger: Database, idsAndClock: IdsAndClock): Promise<void> {
  for (let polls = 1; ; polls += 1) {
    const { read } = await relayRound(ledger, { stamps: idsAndClock });
    if (read > 0) continue;
    const { undelivered, holders } = await readStatus(ledger);
    if (undelivered === 0) break;
    if (polls > MAX_POLLS) {
      throw new Error(`${undelivered} events stay undelivered behind ${JSON.stringify(holders)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  while (await retryOneParked(ledger, idsAndClock));
}

/** Retries parked events until one is applied, and returns whether one was. */
async function retryOneParked(ledger: Database, idsAndClock: IdsAndClock): Promise<boolean> {
  for (const { event } of await listParked(ledger)) {
    const retried = await retryParked(ledger, event, idsAndClock);
    if (retried.ok && retried.value[0]?.delivery.tag === "applied") return true;
  }
  return false;
}
