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
 * Records a randomly generated group's events while a fault is injected. It then removes the fault, delivers the
 * remaining events, and checks that no event is lost or duplicated. On PGlite the seed determines the whole run,
 * whereas on a server the scheduling varies. `runClients` replaces the default clients.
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
  const { groupFile, groupEvents } = generateHistory(random);
  const clock = { nowMs: Date.parse("2026-10-03T10:00:00.000Z") };
  const idsAndClock = createIdsAndClock(() => clock.nowMs, random);
  await applyEventsFile(ledger, groupFile, { live: idsAndClock });
  const counts = await runClients(ledger, { groupEvents, random, clock, fault });
  await fault.lift();
  await drainOutbox(ledger, idsAndClock);
  return {
    events: groupEvents.length,
    ...counts,
    violations: await findGroupViolations(ledger, groupFile.groups[0]?.id ?? "", groupEvents),
  };
}

/**
 * The maximum number of times to poll while the open transaction of a killed connection still delays delivery from the
 * outbox.
 */
const MAX_POLLS = 1000;

/**
 * Delivers the remaining events after the fault has been removed, and retries the parked events (those that were set
 * aside because they could not be applied).
 */
async function drainOutbox(ledger: Database, idsAndClock: IdsAndClock): Promise<void> {
  for (let polls = 1; ; polls += 1) {
    const { read } = await relayRound(ledger, { idsAndClock });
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
