import type { CardMessages } from "../en/cards.ts";

export const messages: CardMessages = {
  fontFamily: "Zen Antique, Source Serif 4",
  // A line may break anywhere except before punctuation.
  splitAtBreaks: (text) => text.match(/.[、。」』）・ー]*/gu) ?? [],
  home: ["お金、並行処理、PostgreSQLの", "技術ブログ"],
  admission: (admitted, all) => [
    `${all}件の振替のうち${admitted}件は、`,
    "ロックなしで実行できます。",
  ],
  races: ["残り1枚が二重販売になりました。", "エラーは1件も出ていません。"],
  watermark: (failing, all) => [
    "アウトボックスのよくある対策は、",
    `${all}通り中${failing}通りで失敗します。`,
  ],
  ledger: ["データベースの検証は通ります。", "それでもMikaは気づきます。"],
  audit: ["1文字変えてみてください。", "このページが見つけます。"],
  stockSeen: (stock) => `残り${stock}枚`,
  pays: "購入",
};
