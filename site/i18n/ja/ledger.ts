import { createJapaneseText } from "@receipts/astro/views/book/japanese.ts";
import type { LedgerMessages } from "../en/ledger.ts";
import { toJapaneseSampleText } from "./sample-texts.ts";

export const messages: LedgerMessages = {
  ...createJapaneseText(toJapaneseSampleText),
  rebuilt: (groups, rows, changed) => `グループ${groups}件、残高${rows}行、修正${changed}行。`,
  rebuildTable: "明細の合計と違っていた行",
  rebuildPicture: {
    label: "再構築の前後の、メンバーの残高（円）",
    yen: "残高（円）",
    stored: "保存された値",
    deleted: "すべての行を削除",
    rebuilt: "履歴から再構築",
    caption: "残高をすべて削除してから再構築すると、同じ金額に戻りました。",
  },
  lastJournal: "最後の仕訳",
  outcomes: { done: "完了", waiting: "待機中", parked: "退避", refused: "拒否" },
  rejectedAtCommit: "コミット時に拒否",
  attempt: (number) => `実行の${number}番目の操作`,
};
