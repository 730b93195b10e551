import type { Event } from "@receipts/formats/ledger/events.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { idsFrom } from "../verbs/seeded-ids.ts";
import { eventsOf } from "./entry-events.ts";
import type { RowProblem } from "./import-problem.ts";
import type { Entry, Part } from "./splitwise-entry.ts";
import { sumOf } from "./splitwise-entry.ts";
import type { Content, Told } from "./told-before.ts";
import { contentKey } from "./told-before.ts";

/** What a file has that a group does not, and the other way round. */
export type News = {
  readonly events: readonly Event[];
  /** The number of rows that the group already has. */
  readonly known: number;
  /** What an earlier import brought and this file no longer has: changed or deleted there. */
  readonly gone: readonly Told[];
};

/**
 * Separates new entries from known ones. An entry's id derives from its group, its content and the number of
 * equal rows above it, so it is imported once whatever else changes. Entries with other ids, such as manual
 * ones, are matched by content.
 */
export async function newEntries(
  entries: readonly Entry[],
  {
    group,
    members,
    told,
  }: {
    readonly group: string;
    /** In the order of the file's people. */
    readonly members: readonly { readonly id: string }[];
    readonly told: readonly Told[];
  },
): Promise<Outcome<News, readonly RowProblem[]>> {
  const newId = idsFrom(`import into ${group}`);
  const byContent = Map.groupBy(entries.flatMap(singly), (entry) =>
    contentKey(contentOf(entry, members)),
  );
  const toldByContent = Map.groupBy(told, ({ content }) => contentKey(content));
  const toldIds = new Set(told.map(({ id }) => id));
  const mine = new Set<string>();
  const fresh: { readonly entry: Entry; readonly id: string }[] = [];
  for (const [key, same] of byContent) {
    const ids = await Promise.all(same.map((_, at) => newId(`${key} ${at + 1}`)));
    for (const id of ids) mine.add(id);
    const others = (toldByContent.get(key) ?? []).filter(({ id }) => !ids.includes(id)).length;
    const unknown = same
      .map((entry, at) => ({ entry, id: ids[at] ?? "" }))
      .filter(({ id }) => !toldIds.has(id));
    fresh.push(...unknown.slice(others));
  }
  fresh.sort((a, b) => a.entry.row - b.entry.row);
  const events = await eventsFor(fresh, { group, members });
  if (!events.ok) return events;
  const known = [...byContent.values()].flat().length - fresh.length;
  return done({ events: events.value, known, gone: await goneFrom(told, mine, entries) });
}

/** Derives an event's id from its entry's id, which marks the entry as imported. */
function eventIdOf(entry: string): Promise<string> {
  return idsFrom(entry)("imported");
}

async function goneFrom(
  told: readonly Told[],
  mine: ReadonlySet<string>,
  entries: readonly Entry[],
): Promise<readonly Told[]> {
  const first = entries.map(({ day }) => day).sort()[0] ?? "";
  const gone: Told[] = [];
  for (const each of told) {
    if (each.isDeleted || mine.has(each.id) || each.content.day < first) continue;
    if (each.event === (await eventIdOf(each.id))) gone.push(each);
  }
  return gone;
}

/** Splits a row with several transfers into one entry each. */
function singly(entry: Entry): readonly Entry[] {
  if (entry.kind === "expense" || entry.kind === "exchange") return [entry];
  return entry.transfers.map((transfer) => ({ ...entry, transfers: [transfer] }));
}

function contentOf(entry: Entry, members: readonly { readonly id: string }[]): Content {
  const { kind, day, currency } = entry;
  const { given, used } = partsOf(entry);
  const net = new Map<string, bigint>();
  for (const { person, amount } of [...given, ...used.map(negated)]) {
    const id = members[person]?.id ?? "";
    net.set(id, (net.get(id) ?? 0n) + amount);
  }
  return {
    kind,
    day,
    title: kind === "expense" ? entry.title : "",
    currency,
    cost: sumOf(given),
    net: new Map([...net].filter(([, amount]) => amount !== 0n)),
  };
}

function negated({ person, amount }: Part): Part {
  return { person, amount: -amount };
}

function partsOf(entry: Entry): {
  readonly given: readonly Part[];
  readonly used: readonly Part[];
} {
  if (entry.kind === "expense") return { given: entry.paid, used: entry.used };
  const transfers = entry.kind === "exchange" ? [entry] : entry.transfers;
  return {
    given: transfers.map(({ from, amount }) => ({ person: from, amount })),
    used: transfers.map(({ to, amount }) => ({ person: to, amount })),
  };
}

async function eventsFor(
  fresh: readonly { readonly entry: Entry; readonly id: string }[],
  {
    group,
    members,
  }: { readonly group: string; readonly members: readonly { readonly id: string }[] },
): Promise<Outcome<readonly Event[], readonly RowProblem[]>> {
  const events: Event[] = [];
  const problems: RowProblem[] = [];
  for (const { entry, id } of fresh) {
    const ids = [await eventIdOf(id), id];
    const told = eventsOf(entry, { group, members, newId: () => ids.shift() ?? "", inTurns: true });
    if (told.ok) events.push(...told.value);
    else problems.push(told.problem);
  }
  return problems.length > 0 ? refused(problems) : done(events);
}
