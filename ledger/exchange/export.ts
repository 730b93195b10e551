import type { Book, BookGroup, BookJournal } from "@receipts/formats/ledger/book.ts";
import { decimalText } from "@receipts/formats/ledger/minor.ts";
import { exponentOf } from "../money/currency.ts";
import type { AccountOf } from "./accounts.ts";
import { beancountIds, beancountName, hledgerIds, hledgerName, namedAccounts } from "./accounts.ts";
import { csvFile, guarded } from "./csv.ts";

export type ExportFormat = "csv" | "jsonl" | "hledger" | "beancount";

/**
 * Formats every posting for another program, deterministically. Accounts are named by id, or by name with
 * `byName`.
 */
export function exportBook(
  book: Book,
  format: ExportFormat,
  { byName = false }: { readonly byName?: boolean } = {},
): string {
  switch (format) {
    case "csv":
      return csvExport(book);
    case "jsonl":
      return jsonLinesExport(book);
    case "hledger":
      return hledgerExport(book, byName ? namedAccounts(book, hledgerName) : hledgerIds);
    case "beancount":
      return beancountExport(book, byName ? namedAccounts(book, beancountName) : beancountIds);
  }
}

export const CSV_HEADER = [
  "date",
  "recorded_at",
  "group",
  "group_name",
  "journal",
  "sequence",
  "kind",
  "key",
  "title",
  "line",
  "member",
  "member_name",
  "posting_kind",
  "currency",
  "amount",
] as const;

/** Writes one row per posting. The rows of a journal add up to 0 per currency. */
function csvExport(book: Book): string {
  const rows = journalsOf(book).flatMap(({ group, journal, nameOf }) =>
    journal.postings.map((posting) => [
      journal.date,
      journal.recordedAt,
      group.group,
      guarded(group.name ?? ""),
      journal.journal,
      String(journal.sequence),
      journal.kind,
      journal.key,
      guarded(journal.title ?? ""),
      String(posting.line),
      posting.member,
      guarded(nameOf(posting.member)),
      posting.kind,
      posting.currency,
      amountOf(posting.minor, posting.currency),
    ]),
  );
  return csvFile([CSV_HEADER, ...rows]);
}

/** Writes one journal per line, with amounts as decimal text: a JSON number would lose digits. */
function jsonLinesExport(book: Book): string {
  return journalsOf(book)
    .map(({ group, journal, nameOf }) => {
      const { postings, ...head } = journal;
      const line = {
        group: group.group,
        groupName: group.name,
        ...head,
        postings: postings.map(({ minor, ...posting }) => ({
          ...posting,
          memberName: nameOf(posting.member),
          amount: amountOf(minor, posting.currency),
        })),
      };
      return `${JSON.stringify(line)}\n`;
    })
    .join("");
}

/**
 * Writes an hledger journal, with full names in comments because account names allow fewer characters. hledger
 * reads tags and dates from a trailing comment, so a name that looks like one gets a separate comment line.
 */
function hledgerExport(book: Book, accountOf: AccountOf): string {
  const commodities = book.currencies.map(
    ({ currency, exponent }) =>
      `commodity 1000${exponent === 0 ? "." : `.${"0".repeat(exponent)}`} ${currency}\n`,
  );
  const accounts = book.groups.flatMap((group) =>
    group.members.map(({ member, name }) => {
      const account = `account ${accountOf(group, member)}`;
      const words = commentText(name);
      return isPlain(words) ? `${account}  ; ${words}\n` : `; ${words}\n${account}\n`;
    }),
  );
  const entries = journalsOf(book).map(({ group, journal, nameOf }) => {
    const head = `\n${journal.date} * ${descriptionOf(journal)}  ; key:${journal.key}\n`;
    const lines = journal.postings.map((posting) => {
      const amount = `${amountOf(posting.minor, posting.currency)} ${posting.currency}`;
      const account = accountOf(group, posting.member);
      const name = commentText(nameOf(posting.member));
      const beside = isPlain(name) ? `, ${name}` : "";
      return `    ${account}  ${amount}  ; kind:${posting.kind}${beside}\n`;
    });
    return `${head}${lines.join("")}`;
  });
  return [...commodities, ...accounts, ...entries].join("");
}

/** Returns whether hledger would find neither a tag (colon) nor a date (bracket) in a comment. */
function isPlain(words: string): boolean {
  return !/[:[]/.test(words);
}

/** Escapes a title for hledger, where a semicolon starts a comment and a leading parenthesis a code. */
function descriptionOf({ title, kind }: BookJournal): string {
  const words = commentText(title ?? kind).replaceAll(";", ",");
  return /^ ?\(/.test(words) ? `() ${words}` : words;
}

function commentText(words: string): string {
  return words.replaceAll(/\s+/g, " ");
}

/** Writes a beancount file. Each account opens on the day of its first use. */
function beancountExport(book: Book, accountOf: AccountOf): string {
  const opens = book.groups.flatMap((group) =>
    group.members.flatMap(({ member, name }) => {
      const days = group.journals
        .filter(({ postings }) => postings.some((posting) => posting.member === member))
        .map(({ date }) => date)
        .sort();
      const account = accountOf(group, member);
      return days[0] === undefined ? [] : [`${days[0]} open ${account}\n  name: ${quoted(name)}\n`];
    }),
  );
  const entries = journalsOf(book).map(({ group, journal }) => {
    const head = `\n${journal.date} * ${quoted(journal.title ?? journal.kind)}\n  key: ${quoted(journal.key)}\n`;
    const lines = journal.postings.map((posting) => {
      const amount = `${amountOf(posting.minor, posting.currency)} ${posting.currency}`;
      return `  ${accountOf(group, posting.member)}  ${amount}\n    kind: "${posting.kind}"\n`;
    });
    return `${head}${lines.join("")}`;
  });
  return [...opens, ...entries].join("");
}

function quoted(words: string): string {
  return `"${words.replaceAll(/[\\"]/g, (special) => `\\${special}`)}"`;
}

type Located = {
  readonly group: BookGroup;
  readonly journal: BookJournal;
  readonly nameOf: (member: string) => string;
};

function journalsOf(book: Book): readonly Located[] {
  return book.groups.flatMap((group) => {
    const names = new Map(group.members.map(({ member, name }) => [member, name]));
    const nameOf = (member: string) => names.get(member) ?? "";
    return group.journals.map((journal) => ({ group, journal, nameOf }));
  });
}

/** Formats an amount without thousands separators. */
function amountOf(minor: bigint, currency: string): string {
  return decimalText(minor, exponentOf(currency) ?? 0n);
}
