import { failed, on } from "./api/result.ts";
import { rebuildBalances } from "./audit/rebuild.ts";
import { verifyLedger } from "./audit/verify.ts";
import { declareGroups } from "./delivery/apply.ts";
import type { DecodeProblem } from "./delivery/decode-events.ts";
import { decodeEvents } from "./delivery/decode-events.ts";
import { checkIds } from "./delivery/outbox.ts";
import type { Recording } from "./delivery/record.ts";
import { recordAll } from "./delivery/record.ts";
import { relayRound } from "./delivery/relay.ts";
import { stampsFrom } from "./journal/stamps.ts";
import { seededBits } from "./journal/uuidv7.ts";
import { done } from "./outcome.ts";
import { readBalances } from "./reads/balances.ts";
import { readNames } from "./reads/names.ts";
import { settleUpOf } from "./reads/settle-up.ts";
import { renamedWords, shapeWords } from "./report/events-words.ts";
import { findingsOf } from "./report/findings.ts";
import { foreignWords } from "./report/relay-text.ts";
import { amountText, inWords } from "./report/words.ts";
import type {
  Balance,
  Delivered,
  EventBatch,
  Ledger,
  Payment,
  Rebuilt,
  Recorded,
  Result,
  Stamp,
  Verified,
} from "./types.ts";

// The library interface of evenly. The caller supplies the ledger's location and all timestamps.

// biome-ignore lint/performance/noBarrelFile: this file is the public entry point of the package.
export {
  add,
  addPeople,
  edit,
  forgive,
  leave,
  log,
  pay,
  remove,
  rename,
  settle,
  undo,
  why,
} from "./api/entries.ts";
export { join, migrate, open } from "./api/open.ts";
export { consume, handOver } from "./api/outbox.ts";
export type * from "./types.ts";

/**
 * Returns a result's value, or throws its problem's message.
 *
 *     const ledger = orThrow(await open({ folder: "trip" }));
 */
export function orThrow<Value>(result: Result<Value>): Value {
  if (result.ok) return result.value;
  throw new Error(result.problem.message, { cause: result.problem });
}

/**
 * Reads the text of an `evenly.events/1` or `evenly.events/2` file.
 *
 *     const facts = readEvents(await readFile("events.json", "utf8"));
 *     if (facts.ok) await record(ledger, facts.value);
 */
export function readEvents(text: string): Result<Required<EventBatch>> {
  const decoded = decodeEvents(text);
  if (decoded.ok) return done({ groups: decoded.value.groups, events: decoded.value.events });
  return unread(decoded.problem);
}

/**
 * Records events. A refused event does not stop later ones. Balances move on `deliver`.
 *
 *     await record(ledger, {
 *       groups: [{ id: flat, name: "Flat", members: [{ id: ann, name: "Ann" }] }],
 *       events: [{ type: "settlement.reversed", id: crypto.randomUUID(), at, group: flat, settlement }],
 *     });
 */
export function record(ledger: Ledger, facts: EventBatch): Promise<Result<readonly Recorded[]>> {
  return on(ledger, async (database) => {
    // Encode and decode as a file, so that input from untyped callers gets the same validation.
    const { groups = [], events = [] } = facts;
    const text = JSON.stringify({ schema: "evenly.events/2", groups, events }, withMinorUnits);
    const checked = decodeEvents(text);
    if (!checked.ok) return unread(checked.problem);
    const declared = await declareGroups(database, checked.value.groups);
    if (!declared.ok) return failed("renamed", renamedWords(declared.problem), declared.problem.id);
    const decoded = checked.value.events;
    const recordings = await recordAll(database, decoded);
    return done(
      recordings.map((recording, index) => recordedOf(decoded[index]?.id ?? "", recording)),
    );
  });
}

/**
 * Hands what was recorded to the ledger, which makes journals of it and moves the balances.
 *
 *     await deliver(ledger, { at: new Date().toISOString(), seed: crypto.randomUUID() });
 */
export function deliver(ledger: Ledger, { at, seed }: Stamp): Promise<Result<Delivered>> {
  return on(ledger, async (database) => {
    const moment = Date.parse(at);
    if (Number.isNaN(moment))
      return failed(
        "shape",
        `"${at}" is not a timestamp: use the format 2026-10-03T09:12:00.000Z`,
        "at",
      );
    const checked = await checkIds(database);
    if (!checked.ok) return failed(checked.problem.code, foreignWords(checked.problem));
    const stamps = stampsFrom(() => moment, seededBits(seed));
    const sum = { applied: 0, known: 0, waiting: 0, parked: 0 };
    for (;;) {
      const { read, applied, known, waiting, parked } = await relayRound(database, { stamps });
      sum.applied += applied;
      sum.known += known;
      sum.parked += parked;
      sum.waiting = waiting;
      if (read === 0) return done(sum);
    }
  });
}

/**
 * Returns what each group owes its members now, or at the end of a day.
 *
 *     const owed = await balances(ledger, { asOf: "2026-10-31" });
 *     if (owed.ok) for (const { name, text } of owed.value) console.log(name, text); // Ann 6.00 EUR
 */
export function balances(
  ledger: Ledger,
  { asOf }: { readonly asOf?: string } = {},
): Promise<Result<readonly Balance[]>> {
  return on(ledger, async (database) => {
    const { groups } = await readBalances(database, { asOf: asOf ?? null, recordedUntil: null });
    return done(
      groups.flatMap(({ group, name: groupName, balances: owed }) =>
        owed.map(({ member, name, currency, minor }) => ({
          group,
          groupName: groupName ?? group,
          member,
          name: name ?? member,
          currency,
          minor,
          text: amountText(minor, currency),
        })),
      ),
    );
  });
}

/**
 * Finds the fewest payments after which nobody owes anything. Nothing is written: a payment counts when it
 * is recorded as a settlement.
 *
 *     const payments = await settleUp(ledger); // [{ fromName: "Bea", toName: "Ann", text: "6.00 EUR", … }]
 */
export function settleUp(ledger: Ledger): Promise<Result<readonly Payment[]>> {
  return on(ledger, async (database) => {
    const { groups } = settleUpOf(await readBalances(database));
    return done(
      groups.flatMap(({ group, plans }) =>
        plans.flatMap(({ parts }) =>
          parts.flatMap(({ payments }) =>
            payments.map(({ from, fromName, to, toName, currency, minor }) => ({
              group,
              from,
              fromName: fromName ?? from,
              to,
              toName: toName ?? to,
              currency,
              minor,
              text: amountText(minor, currency),
            })),
          ),
        ),
      ),
    );
  });
}

/**
 * Compares what the ledger says with what it can be computed from.
 *
 *     const verified = await verify(ledger);
 *     if (verified.ok) for (const { message } of verified.value.findings) console.error(message);
 */
export function verify(ledger: Ledger): Promise<Result<Verified>> {
  return on(ledger, async (database) => {
    const verification = await verifyLedger(database);
    const findings = findingsOf(verification, await readNames(database));
    const { journals, postings } = verification.scanned;
    return done({
      findings: findings.map(({ code, message, place }) => ({ code, message, place })),
      journals,
      postings,
    });
  });
}

/**
 * Recomputes the balances of one group, or of all, from the postings.
 *
 *     const rebuilt = await rebuild(ledger);
 *     if (rebuilt.ok) console.log(`${rebuilt.value.changed.length} balances were wrong`);
 */
export function rebuild(ledger: Ledger, group?: string): Promise<Result<Rebuilt>> {
  return on(ledger, async (database) => {
    const { changed } = await rebuildBalances(database, group);
    return done({
      changed: changed.map(({ group: of, member, currency, before, after }) => {
        return { group: of, member, currency, before, after };
      }),
    });
  });
}

function unread(problem: DecodeProblem): Result<never> {
  if (problem.code === "shape") return failed("shape", shapeWords(problem), problem.path);
  return failed("json", problem.message, `${problem.line}:${problem.column}`);
}

function withMinorUnits(_key: string, value: unknown): unknown {
  return typeof value === "bigint" ? value.toString() : value;
}

function recordedOf(id: string, recorded: Recording): Recorded {
  if (recorded.ok) {
    return { event: id, outcome: recorded.value === "recorded" ? "recorded" : "known" };
  }
  const { code } = recorded.problem;
  const problem = { code, message: inWords(recorded.problem), place: id };
  return { event: id, outcome: "refused", problem };
}
