import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import type {
  LedgerSnapshot,
  SnapshotGroup,
  SnapshotJournal,
} from "@receipts/formats/ledger/snapshot.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import { escapeFormula, formatCsv } from "../csv.ts";
import type { AccountNamer } from "./accounts.ts";
import {
  beancountNamingRules,
  createAccountNamer,
  getBeancountAccountById,
  getHledgerAccountById,
  hledgerNamingRules,
} from "./accounts.ts";

export type ExportFormat = "csv" | "jsonl" | "hledger" | "beancount";

/**
 * Formats every posting for another program, deterministically. Accounts are named by id, or by name with
 * `byName`.
 */
export function exportLedger(
  snapshot: LedgerSnapshot,
  format: ExportFormat,
  { byName = false }: { readonly byName?: boolean } = {},
): string {
  switch (format) {
    case "csv":
      return exportCsv(snapshot);
    case "jsonl":
      return exportJsonLines(snapshot);
    case "hledger":
      return exportHledger(
        snapshot,
        byName ? createAccountNamer(snapshot, hledgerNamingRules) : getHledgerAccountById,
      );
    case "beancount":
      return exportBeancount(
        snapshot,
        byName ? createAccountNamer(snapshot, beancountNamingRules) : getBeancountAccountById,
      );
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
function exportCsv(snapshot: LedgerSnapshot): string {
  const rows = listJournals(snapshot).flatMap(({ group, journal, getMemberName }) =>
    journal.postings.map((posting) => [
      journal.date,
      journal.recordedAt,
      group.group,
      escapeFormula(group.name ?? ""),
      journal.journal,
      String(journal.sequence),
      journal.kind,
      journal.key,
      escapeFormula(journal.title ?? ""),
      String(posting.line),
      posting.member,
      escapeFormula(getMemberName(posting.member)),
      posting.kind,
      posting.currency,
      formatPlainAmount(posting.minor, posting.currency),
    ]),
  );
  return formatCsv([CSV_HEADER, ...rows]);
}

/** Writes one journal per line, with amounts as decimal text: a JSON number would lose digits. */
function exportJsonLines(snapshot: LedgerSnapshot): string {
  return listJournals(snapshot)
    .map(({ group, journal, getMemberName }) => {
      const { postings, ...header } = journal;
      const line = {
        group: group.group,
        groupName: group.name,
        ...header,
        postings: postings.map(({ minor, ...posting }) => ({
          ...posting,
          memberName: getMemberName(posting.member),
          amount: formatPlainAmount(minor, posting.currency),
        })),
      };
      return `${JSON.stringify(line)}\n`;
    })
    .join("");
}

/**
 * Writes an hledger journal. The members' full names go in comments, because account names allow fewer characters.
 * hledger parses tags and dates in a trailing comment, so a name that resembles a tag or a date gets a separate
 * comment line.
 */
function exportHledger(snapshot: LedgerSnapshot, getAccount: AccountNamer): string {
  const commodities = snapshot.currencies.map(
    ({ currency, exponent }) =>
      `commodity 1000${exponent === 0 ? "." : `.${"0".repeat(exponent)}`} ${currency}\n`,
  );
  const accounts = snapshot.groups.flatMap((group) =>
    group.members.map(({ member, name }) => {
      const account = `account ${getAccount(group, member)}`;
      const text = collapseWhitespace(name);
      return isSafeTrailingComment(text) ? `${account}  ; ${text}\n` : `; ${text}\n${account}\n`;
    }),
  );
  const entries = listJournals(snapshot).map(({ group, journal, getMemberName }) => {
    const header = `\n${journal.date} * ${formatDescription(journal)}  ; key:${journal.key}\n`;
    const lines = journal.postings.map((posting) => {
      const amount = `${formatPlainAmount(posting.minor, posting.currency)} ${posting.currency}`;
      const account = getAccount(group, posting.member);
      const name = collapseWhitespace(getMemberName(posting.member));
      const nameSuffix = isSafeTrailingComment(name) ? `, ${name}` : "";
      return `    ${account}  ${amount}  ; kind:${posting.kind}${nameSuffix}\n`;
    });
    return `${header}${lines.join("")}`;
  });
  return [...commodities, ...accounts, ...entries].join("");
}

/** Returns whether hledger would find neither a tag (colon) nor a date (bracket) in a comment. */
function isSafeTrailingComment(text: string): boolean {
  return !/[:[]/.test(text);
}

/**
 * Escapes a title for hledger, in which a semicolon starts a comment and a leading parenthesis starts a transaction
 * code.
 */
function formatDescription({ title, kind }: SnapshotJournal): string {
  const text = collapseWhitespace(title ?? kind).replaceAll(";", ",");
  return /^ ?\(/.test(text) ? `() ${text}` : text;
}

function collapseWhitespace(text: string): string {
  return text.replaceAll(/\s+/g, " ");
}

/** Writes a beancount file. Each account opens on the day of its first use. */
function exportBeancount(snapshot: LedgerSnapshot, getAccount: AccountNamer): string {
  const openDirectives = snapshot.groups.flatMap((group) =>
    group.members.flatMap(({ member, name }) => {
      const days = group.journals
        .filter(({ postings }) => postings.some((posting) => posting.member === member))
        .map(({ date }) => date)
        .sort();
      const account = getAccount(group, member);
      return days[0] === undefined
        ? []
        : [`${days[0]} open ${account}\n  name: ${quoteString(name)}\n`];
    }),
  );
  const entries = listJournals(snapshot).map(({ group, journal }) => {
    const header = `\n${journal.date} * ${quoteString(journal.title ?? journal.kind)}\n  key: ${quoteString(journal.key)}\n`;
    const lines = journal.postings.map((posting) => {
      const amount = `${formatPlainAmount(posting.minor, posting.currency)} ${posting.currency}`;
      return `  ${getAccount(group, posting.member)}  ${amount}\n    kind: "${posting.kind}"\n`;
    });
    return `${header}${lines.join("")}`;
  });
  return [...openDirectives, ...entries].join("");
}

function quoteString(text: string): string {
  return `"${text.replaceAll(/[\\"]/g, (special) => `\\${special}`)}"`;
}

type JournalWithGroup = {
  readonly group: SnapshotGroup;
  readonly journal: SnapshotJournal;
  readonly getMemberName: (member: string) => string;
};

function listJournals(snapshot: LedgerSnapshot): readonly JournalWithGroup[] {
  return snapshot.groups.flatMap((group) => {
    const names = new Map(group.members.map(({ member, name }) => [member, name]));
    const getMemberName = (member: string) => names.get(member) ?? "";
    return group.journals.map((journal) => ({ group, journal, getMemberName }));
  });
}

/** Formats an amount without thousands separators. */
function formatPlainAmount(minor: bigint, currency: string): string {
  return formatDecimal(minor, getCurrencyExponent(currency) ?? 0n);
}
