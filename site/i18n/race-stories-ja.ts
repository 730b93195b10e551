import type { RaceStory, Watched } from "./race-stories.ts";
import { ledgerStoriesJa } from "./race-stories-ledger.ts";

const voucher: RaceStory = {
  deeds: [
    { starts: "select", next: "確認", did: "使用#回", nothing: "使用0回" },
    { starts: "insert", next: "使用", did: "使用", nothing: "使用不可" },
  ],
  failing: { one: "2回使われる", many: "2回使われます" },
  broken: "2回使われました。",
  kept: "1回だけ使われました。",
  watched: [{ column: "uses.buyer", label: "使った人" }],
};

const lastTicket: RaceStory = {
  deeds: [
    { starts: "select", next: "在庫を確認", did: "残り#枚", nothing: "残りなし" },
    { starts: "update", next: "在庫を更新", did: "在庫を更新", nothing: "更新なし" },
    { starts: "insert", next: "購入", did: "購入", nothing: "購入なし" },
  ],
  failing: { one: "二重販売になる", many: "二重販売になります" },
  broken: "二重販売になりました。",
  kept: "販売は1件だけです。",
  watched: [
    { column: "products.stock", label: "残り" },
    { column: "orders.buyer", label: "購入者" },
  ],
};

const values: readonly Watched[] = [{ column: "test.value", label: "値" }];

/** Hermitageが挙げる10種類の異常。名前もHermitageのもの。 */
const anomalies: Readonly<Record<string, RaceStory>> = {
  g0: {
    failing: { one: "2つの書き込みが混ざる", many: "2つの書き込みが混ざります" },
    broken: "2つの書き込みが混ざりました。",
    kept: "2行とも同じトランザクションの値です。",
    watched: values,
  },
  g1a: {
    failing: { one: "取り消された値を読む", many: "取り消された値を読みます" },
    broken: "コミットされなかった値を読みました。",
    kept: "コミット済みの値だけを読みました。",
    watched: values,
  },
  g1b: {
    failing: { one: "途中の値を読む", many: "途中の値を読みます" },
    broken: "途中の値を読みました。",
    kept: "途中の値は読んでいません。",
    watched: values,
  },
  g1c: {
    failing: { one: "互いの値を読み合う", many: "互いの値を読み合います" },
    broken: "互いの書いた値を読みました。",
    kept: "互いの値は読み合っていません。",
    watched: values,
  },
  otv: {
    failing: { one: "一度見えた書き込みが消える", many: "一度見えた書き込みが消えます" },
    broken: "一度見えた書き込みが、次には見えません。",
    kept: "一度見えた書き込みは、次にも見えます。",
    watched: values,
  },
  pmp: {
    failing: { one: "2回目の検索結果が変わる", many: "2回目の検索結果が変わります" },
    broken: "2回目の検索では行が増えました。",
    kept: "2回の検索結果は同じです。",
    watched: values,
  },
  p4: {
    failing: { one: "加算が1回消える", many: "加算が1回消えます" },
    broken: "加算が1回消えました。",
    kept: "加算は消えていません。",
    watched: values,
  },
  "g-single": {
    failing: { one: "存在しなかった合計が見える", many: "存在しなかった合計が見えます" },
    broken: "2つの時点の値が混ざって見えました。",
    kept: "1つの時点の値だけが見えました。",
    watched: values,
  },
  "g2-item": {
    failing: { one: "互いの更新を見落とす", many: "互いの更新を見落とします" },
    broken: "どちらも相手の更新を見ていません。",
    kept: "1つずつ実行した場合と同じ結果です。",
    watched: values,
  },
  g2: {
    failing: { one: "互いの追加を見落とす", many: "互いの追加を見落とします" },
    broken: "どちらも相手の追加を見ていません。",
    kept: "1つずつ実行した場合と同じ結果です。",
    watched: values,
  },
};

export const storiesJa: Readonly<Record<string, RaceStory>> = {
  ...anomalies,
  ...ledgerStoriesJa,
  "last-ticket": lastTicket,
  "last-ticket-for-update": lastTicket,
  doctors: {
    deeds: [
      { starts: "select", next: "確認", did: "ほかに#人", nothing: "ほかに0人" },
      { starts: "update", next: "帰宅する", did: "帰宅する", nothing: "残る" },
    ],
    failing: { one: "当直がいなくなる", many: "当直がいなくなります" },
    broken: "当直が1人もいません。",
    kept: "当直がいます。",
    watched: [{ column: "doctors.name", label: "当直", where: "on_call" }],
  },
  "lost-update": {
    deeds: [
      { starts: "select", next: "残高を確認", did: "残高#", nothing: "残高なし" },
      { starts: "update", next: "入金する", did: "入金する", nothing: "更新なし" },
      { starts: "rollback", next: "再試行", did: "再試行", nothing: "再試行" },
    ],
    failing: { one: "入金が1件消える", many: "入金が1件消えます" },
    broken: "入金が1件消えました。",
    kept: "2件とも入金されました。",
    watched: [{ column: "accounts.balance", label: "残高" }],
  },
  voucher,
  "voucher-key": voucher,
  outbox: {
    deeds: [
      {
        starts: "insert into events",
        next: "イベント追加",
        did: "イベント追加",
        nothing: "追加なし",
      },
      { starts: "select", next: "確認", did: "#まで確認", nothing: "なし" },
      { starts: "insert into delivered", next: "配信する", did: "配信する", nothing: "配信なし" },
      { starts: "update reader", next: "位置を記録", did: "位置を記録", nothing: "位置を記録" },
    ],
    failing: { one: "イベントが失われる", many: "イベントが失われます" },
    broken: "イベントが1件失われました。",
    kept: "イベントは失われていません。",
    watched: [
      { column: "events.id", label: "イベント" },
      { column: "delivered.id", label: "配信" },
    ],
  },
  transfer: {
    deeds: [
      {
        starts: "update accounts set balance = balance -",
        next: "引き出す",
        did: "引き出す",
        nothing: "更新なし",
      },
      {
        starts: "update accounts set balance = balance +",
        next: "入金する",
        did: "入金する",
        nothing: "更新なし",
      },
    ],
    failing: { one: "お金が消える", many: "お金が消えます" },
    broken: "お金が消えました。",
    kept: "合計は変わっていません。",
    watched: [{ column: "accounts.balance", label: "残高" }],
  },
};
