import { statementLabel } from "../en/ledger-race-labels.ts";
import type { StatementLabels } from "../en/race.ts";
import type { RaceLabels } from "../race-label-types.ts";

const statements: readonly StatementLabels[] = [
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

const earlyDelivery: RaceLabels = {
  statements: statements,
  failing: { one: "訂正が先に配信される", many: "訂正が先に配信されます" },
  broken: "訂正が先に配信されます。",
  passed: "正しい順序で配信されます。",
};

export const ledgerRaceLabels: Readonly<Record<string, RaceLabels>> = {
  "ledger-once": {
    statements: statements,
    failing: { one: "2回記録される", many: "2回記録されます" },
    broken: "2回記録されました。",
    passed: "1回だけ記録されました。",
    watched: [{ column: "expense_versions.version", label: "版" }],
  },
  "ledger-delivered": {
    statements: statements,
    failing: { one: "残高が2回動く", many: "残高が2回動きます" },
    broken: "残高が2回動きました。",
    passed: "残高は1回だけ動きました。",
    watched: [{ column: "balances.amount_minor", label: "残高" }],
  },
  "ledger-corrected": {
    statements: statements,
    failing: { one: "訂正の途中が見える", many: "訂正の途中が見えます" },
    broken: "訂正の途中の残高が見えました。",
    passed: "1つの時点の残高だけが見えました。",
    watched: [{ column: "balances.amount_minor", label: "残高" }],
  },
  "ledger-ordered": {
    ...earlyDelivery,
    watched: [{ column: "expense_versions.version", label: "版" }],
  },
  "ledger-overtaken": { ...earlyDelivery, watched: [{ column: "diary.line", label: "日記" }] },
};
