import type { ParkedEvent } from "@receipts/formats/ledger/parked.ts";
import type { RelayReport } from "@receipts/formats/ledger/relay.ts";
import type { Status } from "@receipts/formats/ledger/status.ts";
import type { ForeignIds } from "../delivery/outbox.ts";
import type { Retried } from "../delivery/parked.ts";
import { inWords } from "./words.ts";

export function relayText({ read, applied, known, waiting, parked }: RelayReport): string {
  return `read ${read}: ${applied} applied, ${known} known, ${waiting} waiting, ${parked} parked\n`;
}

export function parkedText(events: readonly ParkedEvent[]): string {
  const lines = events.map(({ event, type, subject, reason, since }) => {
    return `${event}  ${type} of ${subject}: ${reason}, since ${since}`;
  });
  return [...(lines.length === 0 ? ["nothing is parked"] : lines), ""].join("\n");
}

/** Explains why an event is parked, and what a person can do. */
export function parkedAdvice({ event, reason }: ParkedEvent): string {
  const why = reasons.get(reason) ?? `the ledger did not take it (${reason})`;
  return `Parked because ${why}. \`evenly parked retry ${event}\` hands it over again, and \`evenly parked drop ${event} --because WHY\` leaves it out for good.\n`;
}

const reasons: ReadonlyMap<string, string> = new Map([
  ["predecessor_missing", "what it changes or takes back is not in the ledger"],
  ["undone_already", "what it takes back was taken back by something else"],
  ["waits_behind", "an earlier event about the same thing is not in the ledger"],
  ["conflict", "the ledger has this fact already, and says something else"],
  ["unreadable", "this evenly cannot read it: a newer one may have written it"],
]);

export function retriedText(retried: readonly Retried[]): string {
  const lines = retried.map(({ event, delivery }) =>
    delivery.tag === "applied"
      ? `applied ${event}: ${delivery.journals.map(({ key }) => key).join(", ")}`
      : `parked  ${event}: ${inWords(delivery.reason)}`,
  );
  return [...lines, ""].join("\n");
}

/** Describes the outbox, what waits, and who holds the watermark, in sentences. */
export function statusText(status: Status): string {
  const { undelivered, oldestMs, waiting, parked, epoch, oldestRunning, next } = status;
  const age = oldestMs === null ? "" : `, the oldest for ${oldestMs} ms`;
  return [
    `${undelivered} ${undelivered === 1 ? "event is" : "events are"} not handed over${age}`,
    `${waiting} ${waiting === 1 ? "is" : "are"} tried again, ${parked} ${parked === 1 ? "is" : "are"} parked`,
    `epoch ${epoch}: all below transaction ${oldestRunning} is handed over, the next is ${next}`,
    ...status.holders.map(holderText),
    "",
  ].join("\n");
}

function holderText(holder: Status["holders"][number]): string {
  const { pid, prepared, database, application, state, sinceMs } = holder;
  const who = pid === null ? `prepared transaction ${prepared}` : `process ${pid}`;
  const where = `in ${database}${application ? ` (${application})` : ""}`;
  const since =
    sinceMs === null ? "for how long, a member of pg_read_all_stats sees" : `for ${sinceMs} ms`;
  return `held by ${who} ${where}: ${state ?? "running"}, ${since}`;
}

/** Explains why a restored ledger hands nothing over, and what can be done. */
export function foreignWords({ code, outbox, cluster }: ForeignIds): string {
  return [
    code === "another_cluster"
      ? `the transaction ids of the outbox are of the cluster ${outbox} and this is ${cluster}: the database was restored`
      : `the outbox has the transaction id ${outbox} and this cluster is at ${cluster}: the database was restored`,
    "from a dump, or this is not the cluster that it was written in. Nothing is handed over. Either",
    "  open the cluster that the ledger was written in,",
    "  or restore a physical backup, which keeps the ids (or raise them with pg_resetwal),",
    "  or say `evenly relay rebase`: what is in the outbox counts as past, and the ids start anew.",
  ].join("\n");
}
