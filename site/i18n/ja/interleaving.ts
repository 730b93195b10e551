import type { InterleavingMessages } from "../en/interleaving.ts";
import { toJapaneseName } from "./model-names.ts";

export const messages: InterleavingMessages = {
  translateName: toJapaneseName,
  verdicts: { holds: "成立", violated: "破れる", inconclusive: "判定できず" },
  properties: "性質と、それが破れる（または起こる）実行順序の数",
  property: "性質",
  expectation: ({ expect, moment }) => {
    if (expect === "sometimes") return "どこかで一度は起こること";
    return moment === "end" ? "最後に成り立つこと" : "どのステップの後でも成り立つこと";
  },
  verdict: "判定",
  countSummary: ({ expect }, count, all) =>
    expect === "always"
      ? `${all}通りのうち${count}通りで破れる`
      : `${all}通りのうち${count}通りで起こる`,
  notCounted: "数えていません",
  interleavings: "実行順序",
  explored: (all, states, steps) =>
    `${all}通りの実行順序をすべて調べました。状態は${states}個、ステップは${steps}個です。`,
  stoppedAt: (bound) => `${bound}ステップで探索を打ち切ったので、すべては分かりません。`,
  notExplored: "最初のステップより前に性質が破れていたため、調べていません。",
  shows: {
    violation: (property, preemptions, steps) =>
      `「${toJapaneseName(property)}」が破れる実行順序。割り込みは${preemptions}回、ステップは${steps}個で、どちらも最少です。`,
    witness: (property, preemptions, steps) =>
      `「${toJapaneseName(property)}」が起こる実行順序。割り込みは${preemptions}回、ステップは${steps}個で、どちらも最少です。`,
  },
  lanes: "操作ごとのレーンと、時間順のステップ",
  box: {
    reads: (cell, value) => `${cell}を読む：${value}`,
    changes: (cell, before, after) => `${cell} ${before} → ${after}`,
    adds: (cell, items) => `${cell}に${items}を追加`,
    removes: (cell, items) => `${cell}から${items}を削除`,
    waits: "待つ",
  },
  table: "同じ実行順序の表（各ステップの後の状態）",
  step: "ステップ",
  before: "開始前",
  action: "起こること",
  initialState: "まだ実行していない",
  reads: (cells) => `${cells.join("、")}を読む`,
  writes: (cells) => `${cells.join("、")}を書く`,
  cellValue: (cell, value) => `${cell} = ${value}`,
  noSharedState: "どのセルにも触れない",
  preempts: (operation) => `${toJapaneseName(operation)}に割り込む`,
  waits: (operation) => `${toJapaneseName(operation)}は待たされる`,
  violates: (property) => `「${toJapaneseName(property)}」が破れる`,
  reaches: (property) => `「${toJapaneseName(property)}」が起こる`,
  separator: "、",
  server: "PostgreSQL",
  matchesModel: "モデルと一致",
  differingValue: (cell, value) => `${cell}：${value}`,
  differs: "モデルと不一致",
  compared: (cells) =>
    `PostgreSQLでも、操作ごとに接続を1つ使い、同じ順序を1ステップずつ実行しました。ステップのたびに、テーブル（${cells.join("、")}）をモデルと比べました。`,
  serverRun: "PostgreSQLでの実行",
  runOnPglite: (size) => `このタブのPostgreSQLでも実行する（${size}、読み込みは一度だけ）`,
  pgliteName: "PGlite",
  pgliteMatches: (seen, all) =>
    seen === all
      ? `このタブのPostgreSQL（PGlite）は、モデルと同じように動きました。${all}ステップすべての後でテーブルを比べています。`
      : `このタブのPostgreSQL（PGlite）は、モデルと同じように動きました。${all}ステップのうち${seen}ステップの後でテーブルを比べています。残りではトランザクションが開いたままで、外からは見えません。`,
  pgliteDiffers: (detail) =>
    `このタブのPostgreSQL（PGlite）は、モデルとは違う動きをしました：${detail}`,
  needsTwoConnections: ({ step, operation, openOperation }) =>
    `接続が2つ必要ですが、このタブのPostgreSQLの接続は1つだけです。ステップ${step}で、「${toJapaneseName(openOperation)}」のトランザクションが終わる前に「${toJapaneseName(operation)}」が始まります。`,
  withoutServer: "この実行順序はデータベースでは実行していません。シナリオにSQL文がないためです。",
  previous: "戻る",
  next: "進む",
  slider: "実行順序のステップ",
  position: (step, total) => `${total}ステップ中${step}`,
  announcement: (step, total, detail) => `${total}ステップ中${step}：${detail}`,
};
