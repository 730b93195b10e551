import type { HotAccountMessages } from "../en/hot-account.ts";

export const messages: HotAccountMessages = {
  hotCount: (account) => `口座${account}からの振替`,
  outOf: (all) => ` / ${all}件`,
  amount: "1件の金額",
  mode: "コミットの方法",
  modes: { locks: "振替ごとにロック", batch: "1つのバッチ" },
  description: "各振替が待機するラウンドと、コミットするラウンドの図です。集計はこの後にあります。",
  round: "ラウンド",
  waits: "待機",
  commits: "コミット",
  refused: "拒否",
  deferred: (account, shortfall) => `見送り：${account}が${shortfall}不足`,
  rounds: (count) => `${count}ラウンド`,
  waiting: (count, account) => `${count}件が${account}のロックを待ちます。`,
  committed: (count, all, together) =>
    `${count === all ? `${all}件とも` : `${count}件を`}${together ? "同時に" : ""}コミット${count === all ? "します。" : "し、"}`,
  refusedCount: (count) => `${count}件は拒否します。`,
  deferredCount: (count) => `${count}件は見送ります。`,
  deciding: "ソルバーを実行しています…",
  stopped: "ソルバーを停止しました。",
  broken: (reason) =>
    `ソルバーを実行できませんでした（${reason}）。スライダーを動かすと再試行します。`,
  caption: (balance) =>
    `各行は振替で、出金元の残高はどれも${balance}です。ラウンドは順番に行うコミットの回数で、計測した時間ではありません。バッチはソルバーが判定します。`,
  runLink: "初期状態の実行結果を見る",
};
