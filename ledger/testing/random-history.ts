import type { Event, EventsFile } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import type { RandomBits } from "../journal/uuidv7.ts";
import { createUuidv7Generator } from "../journal/uuidv7.ts";

/**
 * A randomly generated history of one group. `groupFile` is an events file that only declares the group. `groupEvents`
 * lists the group's events, in an order that the application accepts.
 */
export type RandomHistory = {
  readonly groupFile: EventsFile;
  readonly groupEvents: readonly Event[];
};

const CURRENCIES = ["EUR", "JPY", "KWD"] as const;
const DAY = "2026-10-03";
const START = Date.parse(`${DAY}T09:00:00.000Z`);

/** Generates a history that is fully determined by `random`. */
export function generateHistory(random: RandomBits): RandomHistory {
  const newId = createUuidv7Generator(() => START, random);
  const randomBelow = (count: number) => Number(random(16)) % count;
  const group = newId();
  const members = Array.from({ length: 2 + randomBelow(4) }, (_, index) => ({
    id: newId(),
    name: `M${index}`,
  }));
  const randomMember = () => members[randomBelow(members.length)]?.id ?? "";
  const randomMoney = () => ({
    currency: CURRENCIES[randomBelow(CURRENCIES.length)] ?? "EUR",
    minor: toMinor(1n + random(20)),
  });
  const createHeader = () => ({ id: newId(), at: new Date(START).toISOString(), group });
  const randomContent = (refund: boolean) => {
    const { currency, minor } = randomMoney();
    const total = { currency, minor: toMinor(refund ? -minor : minor) };
    return {
      date: DAY,
      title: "Something",
      total,
      paidBy: [{ member: randomMember(), minor: total.minor }],
      split: { mode: "equal" as const, among: members.map(({ id }) => id) },
    };
  };
  const generateExpense = (): Event[] => {
    const id = newId();
    const versions = 1 + randomBelow(3);
    const events: Event[] = Array.from({ length: versions }, (_, index): Event => {
      const fields = { ...createHeader(), expense: id, ...randomContent(randomBelow(8) === 0) };
      return index === 0
        ? { ...fields, type: "expense.created", version: 1 }
        : { ...fields, type: "expense.amended", version: index + 1 };
    });
    if (randomBelow(3) > 0) return events;
    return [
      ...events,
      { ...createHeader(), type: "expense.deleted", expense: id, version: versions },
    ];
  };
  const generateTransfer = (): Event[] => {
    const [first, second] = members;
    const [from, to] = [first?.id ?? "", second?.id ?? ""];
    if (randomBelow(2) === 0) {
      const writeOffFields = { debtor: from, creditor: to, date: DAY, amount: randomMoney() };
      return [
        { ...createHeader(), type: "write_off.recorded", writeOff: newId(), ...writeOffFields },
      ];
    }
    const settlement = newId();
    const paid: Event = {
      ...createHeader(),
      type: "settlement.recorded",
      settlement,
      from,
      to,
      date: DAY,
      amount: randomMoney(),
    };
    if (randomBelow(2) === 0) return [paid];
    return [paid, { ...createHeader(), type: "settlement.reversed", settlement }];
  };
  const eventSequences = [
    generateExpense(),
    generateExpense(),
    generateTransfer(),
    ...(randomBelow(2) === 0 ? [generateExpense()] : []),
  ];
  return {
    groupFile: {
      schema: "evenly.events/1",
      groups: [{ id: group, name: "Made up", members }],
      events: [],
    },
    groupEvents: interleave(eventSequences, randomBelow),
  };
}

/** Merges event sequences randomly, keeping the order within each. */
function interleave(
  sequences: readonly (readonly Event[])[],
  randomBelow: (count: number) => number,
): readonly Event[] {
  const queues = sequences.map((sequence) => [...sequence]);
  const events: Event[] = [];
  for (;;) {
    const nonEmpty = queues.filter((sequence) => sequence.length > 0);
    const next = nonEmpty[randomBelow(Math.max(1, nonEmpty.length))]?.shift();
    if (next === undefined) return events;
    events.push(next);
  }
}
