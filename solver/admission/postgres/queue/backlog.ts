import { AdmissionError } from "../error.ts";
import type { AdmitterStats } from "../types.ts";
import type { Backlog, Submission } from "./submission.ts";

export function createBacklog(queueMax: number): Backlog {
  return { queueMax, unsettled: new Set(), setAside: new Set() };
}

/** Throws if the queue is full. */
export function requireRoom({ queueMax, unsettled, setAside }: Backlog): void {
  if (unsettled.size - setAside.size < queueMax) return;
  const message = `${queueMax} operations already await a verdict; submit this one later, or raise queueMax.`;
  throw new AdmissionError("queue full", message);
}

/** Frees the place in the queue of an operation that has written nothing. Rejects it if too many are set aside. */
export function countAsSetAside({ queueMax, setAside }: Backlog, submission: Submission): void {
  if (submission.isSettled || setAside.has(submission)) return;
  if (setAside.size < queueMax) setAside.add(submission);
  else {
    const message = `${queueMax} operations already wait for other transactions' locks, and this one would too; submit it later, or raise queueMax.`;
    submission.reject(new AdmissionError("queue full", message));
  }
}

export function measureBacklog({
  unsettled,
  setAside,
}: Backlog): Pick<AdmitterStats, "queued" | "setAside" | "oldestWaitMs"> {
  const [oldest] = unsettled;
  return {
    queued: unsettled.size - setAside.size,
    setAside: setAside.size,
    oldestWaitMs: oldest === undefined ? 0 : Math.round(performance.now() - oldest.submittedAt),
  };
}
