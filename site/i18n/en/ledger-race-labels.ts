import type { RaceLabels } from "../race-label-types.ts";
import type { StatementLabels } from "./race.ts";

// Labels for the races between the ledger's own functions. Their statements read and write whole events, so each label
// states a statement's purpose instead of its result.

export const statementLabel = (prefix: string, next: string, noRows = next): StatementLabels => ({
  prefix,
  next,
  done: next,
  noRows,
});

const statements: readonly StatementLabels[] = [
  statementLabel("select lock_group", "locks"),
  statementLabel("select outcome", "appends"),
  statementLabel("select place, journal", "appends"),
  statementLabel("select", "reads"),
  statementLabel("insert into expenses", "inserts", "finds it"),
  statementLabel("insert into expense_versions", "adds version"),
  statementLabel("insert into outbox", "emits event"),
  statementLabel("insert into deliveries", "acks"),
  statementLabel("insert into diary", "writes"),
];

const earlyDelivery: RaceLabels = {
  statements: statements,
  failing: { one: "delivers a correction too early", many: "deliver a correction too early" },
  broken: "Delivered too early.",
  passed: "Delivered in order.",
};

export const ledgerRaceLabels: Readonly<Record<string, RaceLabels>> = {
  "ledger-once": {
    statements: statements,
    failing: { one: "records the expense twice", many: "record the expense twice" },
    broken: "Recorded twice.",
    passed: "Recorded once.",
    watched: [{ column: "expense_versions.version", label: "versions" }],
  },
  "ledger-delivered": {
    statements: statements,
    failing: { one: "applies the event twice", many: "apply the event twice" },
    broken: "Applied twice.",
    passed: "Applied once.",
    watched: [{ column: "balances.amount_minor", label: "balances" }],
  },
  "ledger-corrected": {
    statements: statements,
    failing: { one: "exposes a partial correction", many: "expose a partial correction" },
    broken: "The reader saw a partial correction.",
    passed: "The reader saw consistent balances.",
    watched: [{ column: "balances.amount_minor", label: "balances" }],
  },
  "ledger-ordered": {
    ...earlyDelivery,
    watched: [{ column: "expense_versions.version", label: "versions" }],
  },
  "ledger-overtaken": { ...earlyDelivery, watched: [{ column: "diary.line", label: "diary" }] },
};
