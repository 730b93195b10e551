import type { Event } from "@receipts/formats/ledger/events.ts";
import { deliverWithRetry } from "../delivery/deliver.ts";
import { getSubjectKey } from "../delivery/event.ts";
import { recordEvent } from "../delivery/record.ts";
import { DEFAULT_RETRY_MS, relayRound } from "../delivery/relay.ts";
import { createIdsAndClock } from "../journal/ids-and-clock.ts";
import type { RandomBits } from "../journal/uuidv7.ts";
import type { Database } from "../store/database.ts";
import type { Fault } from "./fault.ts";
import { isInjectedFailure } from "./fault.ts";

/** Counts of the failures that clients saw. */
export type ClientFailureCounts = {
  /** Calls that failed without a response. */
  failed: number;
  /** Retried events whose first attempt had been committed, although the client got no reply. */
  unheard: number;
  /** Events that were delivered too early or more than once. */
  untimely: number;
};

/** A clock that tests advance by hand, in milliseconds since 1970. */
export type ManualClock = { nowMs: number };

type ClientOptions = {
  readonly groupEvents: readonly Event[];
  readonly random: RandomBits;
  readonly clock: ManualClock;
  readonly fault: Fault;
};

/**
 * Runs the simulated clients under a fault until all events are recorded. Two writers record events and retry when
 * they get no response, delivery workers deliver events early, late and twice, and a relay delivers the outbox.
 */
export async function runSimulatedClients(
  ledger: Database,
  { groupEvents, random, clock, fault }: ClientOptions,
): Promise<ClientFailureCounts> {
  const counts: ClientFailureCounts = { failed: 0, unheard: 0, untimely: 0 };
  const idsAndClock = createIdsAndClock(() => clock.nowMs, random);
  const faultyLedger = fault.inject(ledger, random);
  // Once a client has failed, the server is stopped, and the others would retry indefinitely.
  let isAborted = false;
  const ignoreInjectedFailure = async <Result>(
    work: () => Promise<Result>,
  ): Promise<Result | undefined> => {
    try {
      return await work();
    } catch (error) {
      isAborted ||= !isInjectedFailure(error);
      if (isAborted) throw error;
      counts.failed += 1;
      return undefined;
    }
  };
  const recorded: Event[] = [];
  let nextRecorded = Promise.withResolvers<void>();
  const publish = (event: Event) => {
    recorded.push(event);
    nextRecorded.resolve();
    nextRecorded = Promise.withResolvers();
  };
  /** Retries until the ledger answers. */
  const recordWithRetry = async (event: Event) => {
    for (let attempts = 1; ; attempts += 1) {
      const outcome = await ignoreInjectedFailure(() => recordOrThrow(faultyLedger, event));
      if (outcome === undefined) continue;
      if (attempts > 1 && outcome === "replayed") counts.unheard += 1;
      return;
    }
  };
  const runWriter = async (assignedEvents: readonly Event[]) => {
    for (const event of assignedEvents) {
      await recordWithRetry(event);
      publish(event);
      // Sometimes submit the event twice, as a double click would. The ledger would recognize it as the same change
      // even if it had a different event id.
      if (random(2) === 0n) await ignoreInjectedFailure(() => recordOrThrow(faultyLedger, event));
    }
  };
  const runDeliveryWorker = async () => {
    while (recorded.length < groupEvents.length) {
      await nextRecorded.promise;
      // Pick any recorded event: some are delivered again, some before the event that they correct, and some never.
      const event = recorded[Number(random(16)) % recorded.length];
      if (event === undefined) continue;
      const delivery = await ignoreInjectedFailure(() =>
        deliverWithRetry(faultyLedger, event, idsAndClock, DEFAULT_RETRY_MS),
      );
      if (delivery === undefined) continue;
      const isFirstDelivery =
        delivery.tag === "applied" && delivery.journals.some((it) => !it.replayed);
      if (!isFirstDelivery) counts.untimely += 1;
    }
  };
  const runRelay = async () => {
    for (let round = 0; round < 4; round += 1) {
      await ignoreInjectedFailure(() =>
        relayRound(faultyLedger, { idsAndClock, size: 1 + Number(random(2)) }),
      );
      clock.nowMs += fault.clockStepMs?.(random) ?? Number(random(16));
    }
  };
  const subjects = [...Map.groupBy(groupEvents, getSubjectKey).values()];
  const half = Math.ceil(subjects.length / 2);
  await Promise.all([
    runWriter(subjects.slice(0, half).flat()),
    runWriter(subjects.slice(half).flat()),
    runRelay(),
    ...Array.from({ length: fault.deliveryWorkers ?? 2 }, runDeliveryWorker),
  ]);
  return counts;
}

async function recordOrThrow(database: Database, event: Event): Promise<"recorded" | "replayed"> {
  const outcome = await recordEvent(database, event);
  if (!outcome.ok) throw new Error(`${event.type} ${event.id} is refused: ${outcome.error.code}`);
  return outcome.value;
}
