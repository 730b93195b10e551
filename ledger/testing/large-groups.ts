import type { EventsFile } from "@receipts/formats/ledger/events.ts";
import { createUuidv7Generator, seededBits } from "../journal/uuidv7.ts";
import { eventsFile, expense } from "./event-fixtures.ts";

type LedgerSize = {
  readonly journals: number;
  readonly groups: number;
  /** The number of members in each group, at least three. */
  readonly members: number;
  /** Whether members are active one after another, so that most have been absent for long. */
  readonly hasTurnover?: boolean;
};

/** Generates seeded expenses in random groups. In each, one member pays for two others, and the rest take no part. */
export function generateLargeGroups(size: LedgerSize): EventsFile {
  const randomBits = seededBits("large groups");
  const randomBelow = (count: number) => Number(randomBits(32)) % count;
  const start = Date.parse("2026-01-01T00:00:00.000Z");
  let now = start;
  const newId = createUuidv7Generator(() => now, randomBits);
  const createNamed = (length: number, prefix: string) =>
    Array.from({ length }, (_, index) => ({ id: newId(), name: `${prefix} ${index}` }));
  const groups = createNamed(size.groups, "Group").map((group) => ({
    ...group,
    members: createNamed(size.members, "Member"),
  }));
  const events = Array.from({ length: size.journals }, (_, index) => {
    now = start + index * 60_000;
    const at = new Date(now).toISOString();
    const { id: group = "", members = [] } = groups[randomBelow(size.groups)] ?? {};
    const first = size.hasTurnover
      ? Math.floor((index * size.members) / size.journals)
      : randomBelow(size.members);
    const getMember = (offset: number) => members[(first + offset) % size.members]?.id ?? "";
    const minor = BigInt(100 + randomBelow(10_000));
    const among = [getMember(1), getMember(2)];
    return {
      ...expense({ event: newId(), expense: newId(), minor, payer: getMember(0) }),
      group,
      at,
      date: at.slice(0, 10),
      split: { mode: "equal" as const, among, remainder: "in_turns" as const },
    };
  });
  return { ...eventsFile(), schema: "evenly.events/2", groups, events };
}
