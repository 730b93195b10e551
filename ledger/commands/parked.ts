import { CannotRun } from "@receipts/command-line/world.ts";
import { idSchema } from "@receipts/formats/ledger/ledger-values.ts";
import type { ParkedEvent } from "@receipts/formats/ledger/parked.ts";
import { encodeParked } from "@receipts/formats/ledger/parked.ts";
import type { ParkedProblem } from "../delivery/parked.ts";
import { dropParked, listParked, retryParked } from "../delivery/parked.ts";
import { parkedAdvice, parkedText, retriedText } from "../report/relay-text.ts";
import { withLedger, withLedgerTo } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, requirePlace } from "./output.ts";
import type { World } from "./world.ts";

type Options = LocationFlags & OutputOptions;
type OneOptions = Options & { readonly event: string };

/** `evenly parked list`: 1 when there are any. */
export async function parkedList(world: World, options: Options): Promise<number> {
  const place = requirePlace(world, options);
  const events = await withLedger(world, place, listParked);
  report(world, events, { ...options, text: parkedText(events) });
  return events.length === 0 ? 0 : 1;
}

/** `evenly parked show EVENT` */
export async function parkedShow(world: World, options: OneOptions): Promise<number> {
  const place = requireEvent(world, options);
  const events = await withLedger(world, place, listParked);
  const chosen = events.filter(({ event }) => event === options.event);
  if (chosen.length === 0) throw new CannotRun(parkedWords(notParked(options.event)));
  report(world, chosen, {
    ...options,
    text: `${parkedText(chosen)}${chosen.map(parkedAdvice).join("")}${JSON.stringify(chosen[0]?.payload, null, 2)}\n`,
  });
  return 0;
}

/** `evenly parked retry EVENT`: 0 when every retried event was applied. */
export async function parkedRetry(world: World, options: OneOptions): Promise<number> {
  const place = requireEvent(world, options);
  const { retried, left } = await withLedgerTo("change", world, place, async (database) => {
    const outcome = await retryParked(database, options.event, world.stamps);
    if (!outcome.ok) throw new CannotRun(parkedWords(outcome.problem));
    return { retried: outcome.value, left: await listParked(database) };
  });
  report(world, left, { ...options, text: retriedText(retried) });
  return retried.every(({ delivery }) => delivery.tag === "applied") ? 0 : 1;
}

/** `evenly parked drop EVENT --because WHY` */
export async function parkedDrop(
  world: World,
  options: OneOptions & { readonly because: string },
): Promise<number> {
  const place = requireEvent(world, options);
  const { event, because } = options;
  const left = await withLedgerTo("change", world, place, async (database) => {
    const outcome = await dropParked(database, event, { because, now: world.stamps.now() });
    if (!outcome.ok) throw new CannotRun(parkedWords(outcome.problem));
    return listParked(database);
  });
  report(world, left, { ...options, text: `dropped ${event}: ${because}\n` });
  return 0;
}

/** Prints `text`, or the given parked events as JSON. */
function report(
  world: World,
  events: readonly ParkedEvent[],
  { text, ...options }: OutputOptions & { readonly text: string },
): void {
  const json = encodeParked({ schema: "evenly.parked/1", events: [...events] });
  deliverReport(world, { text, json }, options);
}

function requireEvent(world: World, options: OneOptions): LocationFlags {
  if (!idSchema.safeParse(options.event).success) {
    throw new CannotRun(`"${options.event}" is not an event id: expected a lowercase UUID`);
  }
  return requirePlace(world, options);
}

function notParked(event: string): ParkedProblem {
  return { code: "not_parked", event };
}

function parkedWords({ code, event }: ParkedProblem): string {
  return code === "not_parked"
    ? `no event ${event} is parked: see \`evenly parked list\``
    : `event ${event} cannot be read by this version: upgrade evenly, or drop the event`;
}
