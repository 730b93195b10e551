import { apply } from "../delivery/apply.ts";
import { listParked, retryParked } from "../delivery/parked.ts";
import { relayRound } from "../delivery/relay.ts";
import type { Stamps } from "../journal/stamps.ts";
import { stampsFrom } from "../journal/stamps.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { readStatus } from "../reads/status.ts";
import type { Database } from "../store/database.ts";
import type { Fault } from "./fault.ts";
import type { Wrong } from "./judge.ts";
import { wrongWithGroup, wrongWithLedger } from "./judge.ts";
import type { Experience } from "./people.ts";
import { peopleAtWork } from "./people.ts";
import { madeUp } from "./simulation.ts";

export type SimulationResult = Experience & {
  readonly events: number;
  /** What is wrong; empty when all holds. */
  readonly wrong: readonly Wrong[];
};

/**
 * Runs one random group's history under a fault, lifts the fault, drains the relay and checks that no event is
 * lost or doubled. On PGlite the seed determines the whole run; on a server, scheduling varies. `work`
 * replaces the default clients.
 */
export async function simulate(
  ledger: Database,
  seed: string,
  fault: Fault,
  work: typeof peopleAtWork = peopleAtWork,
): Promise<SimulationResult> {
  const result = await simulateGroup(ledger, seed, fault, work);
  return { ...result, wrong: [...result.wrong, ...(await wrongWithLedger(ledger))] };
}

/** Like `simulate`, for a caller who verifies the ledger once after many groups. */
export async function simulateGroup(
  ledger: Database,
  seed: string,
  fault: Fault,
  work: typeof peopleAtWork = peopleAtWork,
): Promise<SimulationResult> {
  const random = seededBits(seed);
  const { events, facts } = madeUp(random);
  const clock = { at: Date.parse("2026-10-03T10:00:00.000Z") };
  const stamps = stampsFrom(() => clock.at, random);
  await apply(ledger, events, { live: stamps });
  const experience = await work(ledger, { facts, random, clock, fault });
  await fault.lift();
  await finish(ledger, stamps);
  return {
    events: facts.length,
    ...experience,
    wrong: await wrongWithGroup(ledger, events.groups[0]?.id ?? "", facts),
  };
}

/** The most polls for which a killed connection may still hold the watermark. */
const LOOKS_MAX = 1000;

/** Nothing dies any more: the relay hands over what is left, and a person retries what is parked. */
async function finish(ledger: Database, stamps: Stamps): Promise<void> {
  for (let looks = 1; ; looks += 1) {
    const { read } = await relayRound(ledger, { stamps });
    if (read > 0) continue;
    const { undelivered, holders } = await readStatus(ledger);
    if (undelivered === 0) break;
    if (looks > LOOKS_MAX) {
      throw new Error(`${undelivered} events stay undelivered behind ${JSON.stringify(holders)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  while (await retriedOne(ledger, stamps));
}

/** Retries parked events until one is applied, and returns whether one was. */
async function retriedOne(ledger: Database, stamps: Stamps): Promise<boolean> {
  for (const { event } of await listParked(ledger)) {
    const retried = await retryParked(ledger, event, stamps);
    if (retried.ok && retried.value[0]?.delivery.tag === "applied") return true;
  }
  return false;
}
