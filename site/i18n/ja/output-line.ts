import type { OutputLineMessages } from "../en/output-line.ts";

export const messages: OutputLineMessages = {
  title: "この数字が書かれている行",
  printed: "実行時の出力：",
  wrote: (file) => `${file} への書き込み：`,
  entries: (count) => `このリストの項目は${count}件です。`,
  run: "この実行の詳細",
  raw: (file) => `${file} の生データ`,
  close: "閉じる",
};
