import type { OutputLineMessages } from "../en/output-line.ts";

export const messages: OutputLineMessages = {
  title: "この数字が書かれている行",
  printed: "実行時の出力：",
  wrote: (file) => `${file}への書き込み：`,
  entries: (count) => `このリストの項目は${count}件です。`,
  measuredOnce: (date) =>
    `${date === undefined ? "事前" : date}に1回だけ計測した結果に基づく数字です。ビルドでは計測し直しません。`,
  unchangedSince: "その後、コードなどの入力は変わっていません。",
  changedSince: (count) => `その後、コードなどの入力のうち${count}件が変わっています。`,
  sentenceSeparator: "",
  measurement: "計測の詳細",
  run: "この実行の詳細",
  raw: (file) => `${file}の生データ`,
  close: "閉じる",
};
