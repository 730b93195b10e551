import type { RaceLabels } from "./race-labels.ts";
import type { StatementLabels } from "./race-words.ts";

// Labels for the races between the ledger's own functions. Their statements read and write whole events, so each label
// states a statement's purpose instead of its result.

const statementLabel = (prefix: string, next: string, noRows = next): StatementLabels => ({
  prefix,
  next,
  done: next,
  noRows,
});

const statementsEn: readonly StatementLabels[] = [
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

const statementsJa: readonly StatementLabels[] = [
  statementLabel("select lock_group", "グループをロック"),
  statementLabel("select outcome", "仕訳を追加"),
  statementLabel("select place, journal", "仕訳を追加"),
  statementLabel("select", "確認"),
  statementLabel("insert into expenses", "支出を追加", "追加なし"),
  statementLabel("insert into expense_versions", "版を追加"),
  statementLabel("insert into outbox", "イベントを追加"),
  statementLabel("insert into deliveries", "配信済みにする"),
  statementLabel("insert into diary", "1行書く"),
];

const earlyDeliveryEn: RaceLabels = {
  statements: statementsEn,
  failing: { one: "delivers a correction too early", many: "deliver a correction too early" },
  broken: "Delivered too early.",
  passed: "Delivered in order.",
};

const earlyDeliveryJa: RaceLabels = {
  statements: statementsJa,
  failing: { one: "訂正が先に配信される", many: "訂正が先に配信されます" },
  broken: "訂正が先に配信されます。",
  passed: "正しい順序で配信されます。",
};

export const ledgerRaceLabelsEn: Readonly<Record<string, RaceLabels>> = {
  "ledger-once": {
    statements: statementsEn,
    failing: { one: "records the expense twice", many: "record the expense twice" },
    broken: "Recorded twice.",
    passed: "Recorded once.",
    watched: [{ column: "expense_versions.version", label: "versions" }],
  },
  "ledger-delivered": {
    statements: statementsEn,
    failing: { one: "applies the event twice", many: "apply the event twice" },
    broken: "Applied twice.",
    passed: "Applied once.",
    watched: [{ column: "balances.amount_minor", label: "balances" }],
  },
  "ledger-corrected": {
    statements: statementsEn,
    failing: { one: "exposes a partial correction", many: "expose a partial correction" },
    broken: "The reader saw a partial correction.",
    passed: "The reader saw consistent balances.",
    watched: [{ column: "balances.amount_minor", label: "balances" }],
  },
  "ledger-ordered": {
    ...earlyDeliveryEn,
    watched: [{ column: "expense_versions.version", label: "versions" }],
  },
  "ledger-overtaken": { ...earlyDeliveryEn, watched: [{ column: "diary.line", label: "diary" }] },
};

export const ledgerRaceLabelsJa: Readonly<Record<string, RaceLabels>> = {
  "ledger-once": {
    statements: statementsJa,
    failing: { one: "2回記録される", many: "2回記録されます" },
    broken: "2回記録されました。",
    passed: "1回だけ記録されました。",
    watched: [{ column: "expense_versions.version", label: "版" }],
  },
  "ledger-delivered": {
    statements: statementsJa,
    failing: { one: "残高が2回動く", many: "残高が2回動きます" },
    broken: "残高が2回動きました。",
    passed: "残高は1回だけ動きました。",
    watched: [{ column: "balances.amount_minor", label: "残高" }],
  },
  "ledger-corrected": {
    statements: statementsJa,
    failing: { one: "訂正の途中が見える", many: "訂正の途中が見えます" },
    broken: "訂正の途中の残高が見えました。",
    passed: "1つの時点の残高だけが見えました。",
    watched: [{ column: "balances.amount_minor", label: "残高" }],
  },
  "ledger-ordered": {
    ...earlyDeliveryJa,
    watched: [{ column: "expense_versions.version", label: "版" }],
  },
  "ledger-overtaken": { ...earlyDeliveryJa, watched: [{ column: "diary.line", label: "日記" }] },
};
