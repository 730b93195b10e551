import type { RaceLabels, WatchedColumn } from "../race-label-types.ts";
import { ledgerRaceLabels } from "./ledger-race-labels.ts";

const voucher: RaceLabels = {
  statements: [
    { prefix: "select", next: "確認", done: "使用#回", noRows: "使用0回" },
    { prefix: "insert", next: "使用", done: "使用", noRows: "使用不可" },
  ],
  failing: { one: "2回使われる", many: "2回使われます" },
  broken: "2回使われました。",
  passed: "1回だけ使われました。",
  watched: [{ column: "uses.buyer", label: "使った人" }],
};

const lastTicket: RaceLabels = {
  statements: [
    { prefix: "select", next: "在庫を確認", done: "残り#枚", noRows: "残りなし" },
    { prefix: "update", next: "在庫を更新", done: "在庫を更新", noRows: "更新なし" },
    { prefix: "insert", next: "購入", done: "購入", noRows: "購入なし" },
  ],
  failing: { one: "二重販売になる", many: "二重販売になります" },
  broken: "二重販売になりました。",
  passed: "販売は1件だけです。",
  watched: [
    { column: "products.stock", label: "残り" },
    { column: "orders.buyer", label: "購入者" },
  ],
};

const values: readonly WatchedColumn[] = [{ column: "test.value", label: "値" }];

/** The ten anomalies of the Hermitage test suite, under its names for them. */
const anomalies: Readonly<Record<string, RaceLabels>> = {
  g0: {
    failing: { one: "2つの書き込みが混ざる", many: "2つの書き込みが混ざります" },
    broken: "2つの書き込みが混ざりました。",
    passed: "2行とも同じトランザクションの値です。",
    watched: values,
  },
  g1a: {
    failing: { one: "取り消された値を読む", many: "取り消された値を読みます" },
    broken: "コミットされなかった値を読みました。",
    passed: "コミット済みの値だけを読みました。",
    watched: values,
  },
  g1b: {
    failing: { one: "途中の値を読む", many: "途中の値を読みます" },
    broken: "途中の値を読みました。",
    passed: "途中の値は読んでいません。",
    watched: values,
  },
  g1c: {
    failing: { one: "互いの値を読み合う", many: "互いの値を読み合います" },
    broken: "互いの書いた値を読みました。",
    passed: "互いの値は読み合っていません。",
    watched: values,
  },
  otv: {
    failing: { one: "一度見えた書き込みが消える", many: "一度見えた書き込みが消えます" },
    broken: "一度見えた書き込みが、次には見えません。",
    passed: "一度見えた書き込みは、次にも見えます。",
    watched: values,
  },
  pmp: {
    failing: { one: "2回目の検索結果が変わる", many: "2回目の検索結果が変わります" },
    broken: "2回目の検索では行が増えました。",
    passed: "2回の検索結果は同じです。",
    watched: values,
  },
  p4: {
    failing: { one: "加算が1回消える", many: "加算が1回消えます" },
    broken: "加算が1回消えました。",
    passed: "加算は消えていません。",
    watched: values,
  },
  "g-single": {
    failing: { one: "存在しなかった合計が見える", many: "存在しなかった合計が見えます" },
    broken: "2つの時点の値が混ざって見えました。",
    passed: "1つの時点の値だけが見えました。",
    watched: values,
  },
  "g2-item": {
    failing: { one: "互いの更新を見落とす", many: "互いの更新を見落とします" },
    broken: "どちらも相手の更新を見ていません。",
    passed: "1つずつ実行した場合と同じ結果です。",
    watched: values,
  },
  g2: {
    failing: { one: "互いの追加を見落とす", many: "互いの追加を見落とします" },
    broken: "どちらも相手の追加を見ていません。",
    passed: "1つずつ実行した場合と同じ結果です。",
    watched: values,
  },
};

export const messages: Readonly<Record<string, RaceLabels>> = {
  ...anomalies,
  ...ledgerRaceLabels,
  "last-ticket": lastTicket,
  "last-ticket-for-update": lastTicket,
  doctors: {
    statements: [
      { prefix: "select", next: "確認", done: "ほかに#人", noRows: "ほかに0人" },
      { prefix: "update", next: "帰宅する", done: "帰宅する", noRows: "残る" },
    ],
    failing: { one: "当直がいなくなる", many: "当直がいなくなります" },
    broken: "当直が1人もいません。",
    passed: "当直がいます。",
    watched: [{ column: "doctors.name", label: "当直", where: "on_call" }],
  },
  "lost-update": {
    statements: [
      { prefix: "select", next: "残高を確認", done: "残高#", noRows: "残高なし" },
      { prefix: "update", next: "入金する", done: "入金する", noRows: "更新なし" },
      { prefix: "rollback", next: "再試行", done: "再試行", noRows: "再試行" },
    ],
    failing: { one: "入金が1件消える", many: "入金が1件消えます" },
    broken: "入金が1件消えました。",
    passed: "2件とも入金されました。",
    watched: [{ column: "accounts.balance", label: "残高" }],
  },
  voucher,
  "voucher-key": voucher,
  outbox: {
    statements: [
      {
        prefix: "insert into events",
        next: "イベント追加",
        done: "イベント追加",
        noRows: "追加なし",
      },
      { prefix: "select", next: "確認", done: "#まで確認", noRows: "なし" },
      { prefix: "insert into delivered", next: "配信する", done: "配信する", noRows: "配信なし" },
      { prefix: "update reader", next: "位置を記録", done: "位置を記録", noRows: "位置を記録" },
    ],
    failing: { one: "イベントが失われる", many: "イベントが失われます" },
    broken: "イベントが1件失われました。",
    passed: "イベントは失われていません。",
    watched: [
      { column: "events.id", label: "イベント" },
      { column: "delivered.id", label: "配信" },
    ],
  },
  transfer: {
    statements: [
      {
        prefix: "update accounts set balance = balance -",
        next: "引き出す",
        done: "引き出す",
        noRows: "更新なし",
      },
      {
        prefix: "update accounts set balance = balance +",
        next: "入金する",
        done: "入金する",
        noRows: "更新なし",
      },
    ],
    failing: { one: "お金が消える", many: "お金が消えます" },
    broken: "お金が消えました。",
    passed: "合計は変わっていません。",
    watched: [{ column: "accounts.balance", label: "残高" }],
  },
};
