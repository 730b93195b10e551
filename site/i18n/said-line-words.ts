const en = {
  title: "Source of this number",
  printed: "The run printed:",
  wrote: (file: string) => `The run wrote to ${file}:`,
  entries: (count: string) => `The list has ${count} entries.`,
  run: "Run details",
  close: "Close",
};

const ja: typeof en = {
  title: "この数字が書かれている行",
  printed: "実行時の出力：",
  wrote: (file) => `${file} への書き込み：`,
  entries: (count) => `このリストの項目は${count}件です。`,
  run: "この実行の詳細",
  close: "閉じる",
};

/** The messages of the popover that shows the output line behind a number. */
export const outputLineMessages = { en, ja };
