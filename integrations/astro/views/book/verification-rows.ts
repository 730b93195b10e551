import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import type { Verification } from "@receipts/formats/ledger/verification.ts";
import type { LedgerText } from "./english.ts";
import { formatLedgerAmount, getKindLabels, getMemberName, shortenId } from "./ledger-text.ts";

/** A table row for one check of the ledger verification, with the problems that the check found (its findings). */
export type VerificationRow = {
  /** The JSON pointer to the check's findings in the verification report. */
  readonly pointer: string;
  readonly label: string;
  readonly findings: readonly FindingFields[];
};

type FindingFields = readonly { readonly name: string; readonly text: string }[];

type Finding = Readonly<Record<string, unknown>>;

type FieldContext = {
  readonly finding: Finding;
  readonly messages: LedgerText;
  readonly snapshot: LedgerSnapshot | undefined;
};

const uuidPattern = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/**
 * Returns a row for each check, starting with the four main checks. If a snapshot is given, findings show names,
 * journal numbers and decimal amounts.
 */
export function buildVerificationRows(
  verification: Verification,
  messages: LedgerText,
  snapshot: LedgerSnapshot | undefined,
): readonly VerificationRow[] {
  const { unbalancedJournals, unbalancedGroups, driftedBalances, parkedEvents, deep, anchor } =
    verification;
  const mainChecks = { unbalancedJournals, unbalancedGroups, driftedBalances, parkedEvents };
  const buildRows = (
    lists: Readonly<Record<string, readonly Finding[]>>,
    labels: Readonly<Record<string, string>>,
    parentPointer: string,
  ) =>
    Object.entries(lists).map(([name, findings]) => ({
      pointer: `${parentPointer}/${name}`,
      label: labels[name] ?? name,
      findings: findings.map((finding) => formatFields(finding, messages, snapshot)),
    }));
  return [
    ...buildRows(mainChecks, messages.checks, ""),
    ...buildRows(deep, messages.deep, "/deep"),
    ...(anchor ? buildRows({ lost: anchor.lost }, { lost: messages.lostHeads }, "/anchor") : []),
  ];
}

function formatFields(
  finding: Finding,
  messages: LedgerText,
  snapshot: LedgerSnapshot | undefined,
): FindingFields {
  const labels: Readonly<Record<string, string>> = messages.fields;
  const [onlyGroup] = snapshot?.groups.length === 1 ? snapshot.groups : [];
  return Object.entries(finding)
    .filter(([name, value]) => name !== "group" || value !== onlyGroup?.group)
    .map(([name, value]) => ({
      name: labels[name] ?? name,
      text:
        value === null ? messages.noRow : formatField(name, value, { finding, messages, snapshot }),
    }));
}

function formatField(
  name: string,
  value: unknown,
  { finding, messages, snapshot }: FieldContext,
): string {
  if (typeof value === "bigint") {
    const currency = String(finding["currency"]);
    const isKnownCurrency = snapshot?.currencies.some((it) => it.currency === currency) === true;
    return isKnownCurrency
      ? formatLedgerAmount(snapshot, currency, value)
      : messages.minorUnits(value.toString().replace(/^-/, "\u2212"));
  }
  if (typeof value !== "string") return Array.isArray(value) ? value.join(", ") : String(value);
  const problems: Readonly<Record<string, string>> = messages.problems;
  if (name === "problem") return problems[value] ?? value;
  if (!uuidPattern.test(value)) return value;
  const group = snapshot?.groups.find((it) => it.group === finding["group"]);
  if (name === "group") return group?.name ?? shortenId(value);
  if (name === "member" && group !== undefined) return getMemberName(group, value);
  const journal = group?.journals.find((it) => it.journal === value);
  return journal === undefined
    ? shortenId(value)
    : `#${journal.sequence} ${getKindLabels(journal, messages)[journal.kind]}`;
}
