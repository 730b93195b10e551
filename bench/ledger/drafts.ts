import type { JournalDraft } from "../../ledger/journal/draft.ts";
import { createIdsAndClock } from "../../ledger/journal/ids-and-clock.ts";
import { createUuidv7Generator, seededBits } from "../../ledger/journal/uuidv7.ts";
import { toMinor } from "../../lib/formats/ledger/minor.ts";

const randomBits = seededBits("bench");

export const idsAndClock = createIdsAndClock(Date.now, randomBits);
const newId = createUuidv7Generator(Date.now, randomBits);

/** Returns a random non-negative integer below `count`. */
export function randomBelow(count: number): number {
  return Number(randomBits(32)) % count;
}

type Group = { readonly group: string; readonly members: readonly [string, string, string] };

/** Each write chooses one group at random, so this number sets the lock contention of evenly and of pgledger. */
export const groupCount = 2000;

const groups = Array.from({ length: groupCount }, createGroup);

function createGroup(): Group {
  return { group: newId(), members: [newId(), newId(), newId()] };
}

/**
 * Returns a draft journal (a double-entry transaction that is not yet appended) for a random group, in which one
 * member paid for all three.
 */
export function createRandomDraft(): JournalDraft {
  return createDraft(groups[randomBelow(groups.length)] ?? createGroup());
}

/** Returns a first journal for every group. Appending these creates each group's balance rows. */
export function createInitialDrafts(): readonly JournalDraft[] {
  return groups.map(createDraft);
}

function createDraft({ group, members: [payer, second, third] }: Group): JournalDraft {
  const euros = (minor: bigint) => ({ currency: "EUR", amount: toMinor(minor) });
  return {
    group,
    kind: "EXPENSE",
    key: `expense:${newId()}:v1`,
    event: newId(),
    date: "2026-10-03",
    reverses: null,
    lines: [
      { member: payer, kind: "EXPENSE_PAID", ...euros(600n) },
      { member: second, kind: "EXPENSE_SHARE", ...euros(-300n) },
      { member: third, kind: "EXPENSE_SHARE", ...euros(-300n) },
    ],
  };
}

/** Throws if an append was rejected. */
export async function assertOk(outcome: Promise<{ readonly ok: boolean }>): Promise<void> {
  if (!(await outcome).ok) throw new Error("an append was refused");
}
