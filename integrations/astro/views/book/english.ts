import type { JournalKind, PostingKind } from "@receipts/formats/ledger/ledger-values.ts";
import type { DeepFindings } from "@receipts/formats/ledger/verification.ts";
import { formatEnglishDate } from "@receipts/formats/text/long-date.ts";
import type { Translate } from "../names.ts";

export type LedgerText = ReturnType<typeof createEnglishText>;

type DeepCheck = keyof DeepFindings;

const kinds = {
  journals: {
    EXPENSE: "Expense",
    EXPENSE_REVERSAL: "Expense reversal",
    SETTLEMENT: "Payment",
    SETTLEMENT_REVERSAL: "Payment reversal",
    WRITE_OFF: "Write-off",
    WRITE_OFF_REVERSAL: "Write-off reversal",
    EXCHANGE: "Exchange",
    EXCHANGE_REVERSAL: "Exchange reversal",
  } satisfies Record<JournalKind, string>,
  postings: {
    EXPENSE_PAID: "paid",
    EXPENSE_SHARE: "share",
    SETTLE_PAY: "pays",
    SETTLE_RECEIVE: "receives",
    WRITE_OFF_DEBTOR: "owes less",
    WRITE_OFF_CREDITOR: "is owed less",
    EXCHANGE_GIVE: "gives",
    EXCHANGE_TAKE: "receives",
  } satisfies Record<PostingKind, string>,
  reversedWriteOff: { WRITE_OFF_DEBTOR: "owes more", WRITE_OFF_CREDITOR: "is owed more" },
  // The labels that differ for an expense with a negative total.
  refund: {
    EXPENSE: "Refund",
    EXPENSE_REVERSAL: "Refund reversal",
    EXPENSE_PAID: "received",
    EXPENSE_SHARE: "share",
  },
};

/** The labels of the buttons of `LedgerSteps`. */
const steps = {
  payment: (payer: string, payee: string) => `${payer} pays ${payee}`,
  writeOff: (creditor: string, debtor: string) => `${creditor} forgives ${debtor}`,
  settlingUp: "Settling up",
  changes: {
    edited: "edited",
    deleted: "deleted",
    undone: "undone",
    editUndone: "edit undone",
    restored: "restored",
  },
  changed: (entry: string, change: string) => `${entry}, ${change}`,
};

const findings = {
  checks: {
    unbalancedJournals: "journals that do not sum to zero in a currency",
    unbalancedGroups: "groups that do not sum to zero in a currency",
    driftedBalances: "balances that differ from the sum of their postings",
    parkedEvents: "parked events",
  },
  // The labels of the additional checks. The keys are those of the verification report's `deep` object.
  deep: {
    unsealedJournals: "journals with more or fewer postings than they declare",
    strayPostings: "postings without a journal, or in the wrong group",
    faultyReversals: "reversals that do not negate exactly one journal",
    faultyVersions: "expenses with a missing version, or two active versions",
    misstampedBalances: "balances that point to the wrong last journal",
    brokenChains: "journals that break the hash chain",
    eventlessJournals: "journals without an event",
    mismatchedJournals: "journals that do not match their event",
    futureEvents: "events that this database cannot have written",
    exponentFaults: "currencies whose exponent differs between the database and the program",
    weakGuards: "missing or altered triggers and privileges",
  } satisfies Record<DeepCheck, string>,
  fields: {
    group: "group",
    journal: "journal",
    member: "member",
    currency: "currency",
    sum: "sum",
    projected: "stored",
    computed: "from postings",
    before: "before",
    after: "after",
    event: "event",
    reason: "reason",
    problem: "problem",
    sequence: "journal",
    digest: "anchored as",
    found: "found",
    since: "since",
  },
  // The meanings of the codes in a finding's `problem` field.
  problems: {
    sequence: "a journal before it is missing",
    payload: "its contents do not match its digest",
    chain: "its digest does not follow from the previous one",
    postings: "its postings differ from the event",
    header: "its date, kind, key or group differs from the event",
    invalid_event: "the event is unreadable or gives no postings",
    nothing_to_reverse: "the original journal is missing",
    wrong_kind: "its kind does not match the original",
    wrong_key: "its key does not match the original",
    not_the_negation: "its postings do not negate the original",
    gap: "a version is missing",
    several_live: "several versions are active",
  },
};

/** Returns the English text of the ledger views. */
export function createEnglishText(translateTitle: Translate) {
  return {
    translateTitle,
    formatDate: formatEnglishDate,
    ...kinds,
    steps,
    stepsTitle: (group: string) => `Steps for ${translateTitle(group)}`,
    journalTable: (group: string) =>
      `Journals for ${translateTitle(group)}, in the order of recording`,
    journalsTitle: (group: string) => `Journals for ${translateTitle(group)}`,
    balanceTable: (group: string) =>
      `Balances for ${translateTitle(group)} (positive: is owed, negative: owes)`,
    unnamedGroup: "an unnamed group",
    postingType: "Type",
    member: "Member",
    credit: "Credit",
    debit: "Debit",
    balance: "Balance",
    currency: "Currency",
    reverses: (sequence: number) => `reverses journal ${sequence}`,
    scanned: (journals: number, postings: number, balances: number) =>
      `Scanned ${journals} journals, ${postings} postings and ${balances} balances.`,
    check: "Check",
    findingsColumn: "Findings",
    passedChecks: (count: number) => `Checks that found nothing: ${count}`,
    report: "Verification checks and their findings",
    findings: "Findings",
    ...findings,
    noRow: "no row",
    clean: "No findings",
    lostHeads: "anchored heads that the hash chain no longer contains",
    minorUnits: (amount: string) => `${amount} minor units`,
  };
}
