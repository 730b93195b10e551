import type { Book, BookGroup, BookJournal } from "@receipts/formats/ledger/book.ts";
import { feedEntriesOf } from "../reads/feed.ts";
import { amountText } from "../report/words.ts";
import type { Entry, Log } from "../types.ts";

/** Returns each group's log in recording order. An entry has the number of its last journal. */
export function logsOf(book: Book): readonly Log[] {
  return book.groups.map(logOf);
}

/** Like `logsOf`, for one group. */
export function logOf(group: BookGroup): Log {
  return {
    group: group.group,
    groupName: group.name ?? group.group,
    entries: entriesOf(group, feedEntriesOf(group, "en")),
  };
}

type Telling = {
  readonly date: string;
  readonly text: string;
  readonly journals: readonly string[];
};

function entriesOf(group: BookGroup, tellings: readonly Telling[]): readonly Entry[] {
  const journals = new Map(group.journals.map((journal) => [journal.journal, journal]));
  const told = tellings.flatMap((telling) => {
    const made = telling.journals.flatMap((journal) => journals.get(journal) ?? []);
    const last = made.at(-1);
    return last === undefined ? [] : [{ telling, made, last }];
  });
  const numbers = new Map(
    told.flatMap(({ made, last }) => made.map(({ journal }) => [journal, last.sequence] as const)),
  );
  const undoneBy = new Map(
    group.journals.flatMap(({ journal, reverses }) =>
      reverses === null ? [] : [[reverses, numbers.get(journal) ?? null] as const],
    ),
  );
  return told.map(({ telling: { date, text }, made, last }) => ({
    number: last.sequence,
    date,
    text,
    parts: partsOf(group, last),
    undoes: numbers.get(made.find(({ reverses }) => reverses !== null)?.reverses ?? "") ?? null,
    undoneBy: undoneBy.get(last.journal) ?? null,
    stands: last.reverses === null && !undoneBy.has(last.journal),
  }));
}

/** Returns what each member gave or used, in the order of their names. */
function partsOf({ members }: BookGroup, { postings }: BookJournal): Entry["parts"] {
  const names = new Map(members.map(({ member, name }) => [member, name]));
  return postings
    .map(({ member, currency, minor }) => ({
      member,
      name: names.get(member) ?? member,
      currency,
      minor,
      text: amountText(minor, currency),
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Formats an entry as one line, with the shares if several members share it. */
export function entryText({ number, date, text, parts }: Entry): string {
  const using = parts.filter(({ minor }) => minor < 0n);
  const shares = using.map((part) => `${part.name} ${amountText(-part.minor, part.currency)}`);
  const isShared = using.length > 1 && new Set(using.map(({ currency }) => currency)).size === 1;
  const each = isShared ? ` ${shares.join(", ")}.` : "";
  return `${number}  ${date}  ${text}${each}`;
}
