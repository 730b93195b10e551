import type { Verification } from "@receipts/formats/ledger/verification.ts";
import type { Names } from "../reads/names.ts";
import { amountText } from "./words.ts";

/** One thing that a verification found. */
export type Finding = {
  /** The list of `evenly.verification/1` that it stands in. */
  readonly code: string;
  /** The report heading: a currency, or a part of the history. */
  readonly heading: string;
  /** The id of what is wrong, or the name of a guard or a currency. */
  readonly place: string;
  readonly message: string;
};

/** Lists all findings as sentences: amounts by currency first, then history. */
export function findingsOf(verification: Verification, names: Names): readonly Finding[] {
  return [
    ...moneyFindings(verification, names),
    ...list("parkedEvents", "parked", verification.parkedEvents, (it) => [
      it.event,
      `event ${it.event} of ${names.group(it.group)}: ${it.reason}, since ${it.since}`,
    ]),
    ...historyFindings(verification, names),
    ...list("anchor", "heads", verification.anchor?.lost ?? [], (it) => {
      const now =
        it.found === null
          ? "the chain now ends before it"
          : "a different journal is now at that position";
      return [
        it.group,
        `journal ${it.sequence} of ${names.group(it.group)} was anchored as ${it.digest}: ${now}`,
      ];
    }),
  ];
}

function moneyFindings(verification: Verification, names: Names): readonly Finding[] {
  const findings = [
    ...verification.unbalancedJournals.map(({ journal, currency, sum }) => ({
      code: "unbalancedJournals",
      heading: currency,
      place: journal,
      message: `journal ${journal} adds up to ${amountText(sum, currency)} instead of 0`,
    })),
    ...verification.unbalancedGroups.map(({ group, currency, sum }) => ({
      code: "unbalancedGroups",
      heading: currency,
      place: group,
      message: `all postings of ${names.group(group)} add up to ${amountText(sum, currency)} instead of 0`,
    })),
    ...verification.driftedBalances.map((drifted) => ({
      code: "driftedBalances",
      heading: drifted.currency,
      place: drifted.member,
      message: driftText(drifted, names),
    })),
  ];
  const currencies = [...new Set(findings.map(({ heading }) => heading))].sort();
  return currencies.flatMap((currency) => findings.filter(({ heading }) => heading === currency));
}

function driftText(
  { group, member, currency, projected, computed }: Verification["driftedBalances"][number],
  names: Names,
): string {
  const who = `${names.member(member)} in ${names.group(group)}`;
  if (projected === null) {
    return `${who} has no balance, but the postings sum to ${amountText(computed ?? 0n, currency)}`;
  }
  const table = `the balance of ${who} is ${amountText(projected, currency)}`;
  if (computed === null) return `${table}, but there are no postings`;
  const off = amountText(projected - computed, currency);
  return `${table}, but the postings sum to ${amountText(computed, currency)}: off by ${off}`;
}

function historyFindings({ deep }: Verification, names: Names): readonly Finding[] {
  return [
    ...list(
      "unsealedJournals",
      "journals with a wrong posting count",
      deep.unsealedJournals,
      (it) => [
        it.journal,
        `journal ${it.journal} declares ${it.declared} postings but has ${it.found}`,
      ],
    ),
    ...list("strayPostings", "orphaned postings", deep.strayPostings, (it) => {
      const where =
        it.journalGroup === null
          ? "no such journal"
          : `the journal belongs to group ${it.journalGroup}`;
      return [it.journal, `line ${it.line} of journal ${it.journal}: ${where}`];
    }),
    ...list("faultyReversals", "reversals", deep.faultyReversals, (it) => [
      it.journal,
      `journal ${it.journal}: ${it.problem.replaceAll("_", " ")}`,
    ]),
    ...list("faultyVersions", "versions", deep.faultyVersions, (it) => {
      const problem = it.problem === "gap" ? "a gap in its versions:" : "several live versions:";
      return [it.expense, `${it.expense} has ${problem} ${it.versions.join(", ")}`];
    }),
    ...list("misstampedBalances", "stamps", deep.misstampedBalances, (it) => [
      it.member,
      `the ${it.currency} balance of ${names.member(it.member)} refers to journal ${it.projected}, but was last changed by ${it.computed}`,
    ]),
    ...list("brokenChains", "digests", deep.brokenChains, (it) => [
      it.journal,
      `the chain of ${names.group(it.group)} breaks at journal ${it.journal}: ${it.problem}`,
    ]),
    ...list("eventlessJournals", "events", deep.eventlessJournals, (it) => [
      it.journal,
      `journal ${it.journal} refers to event ${it.event}, which is not in the outbox`,
    ]),
    ...list("futureEvents", "outbox", deep.futureEvents, (it) => [
      it.event,
      `event ${it.event} has a transaction id that this database has not reached`,
    ]),
    ...list("exponentFaults", "decimals", deep.exponentFaults, (it) => [
      it.currency,
      `${it.currency}: ${it.stored ?? "none"} stored, ${it.expected ?? "none"} expected`,
    ]),
    ...list("weakGuards", "guards", deep.weakGuards, (it) => [
      it.guard,
      `${it.guard}: ${it.problem}`,
    ]),
  ];
}

/** Builds findings of one kind, each by its place and its sentence. */
function list<Item>(
  code: string,
  heading: string,
  items: readonly Item[],
  told: (item: Item) => readonly [place: string, message: string],
): readonly Finding[] {
  return items.map((item) => {
    const [place, message] = told(item);
    return { code, heading, place, message };
  });
}
