import type { SourceMessages } from "../en/source.ts";

export const messages: SourceMessages = {
  description: (path) => `${path}の全行と、そのダイジェスト、これを読む実行。`,
  usedBy: "これを読む実行",
  notAnInput:
    "このファイルを入力にする実行はありません。プログラムの一部で、記事が引用しています。内容はこのサイトをビルドしたときのものです。",
  tooLarge: "このファイルは大きいため、ここには表示しません。上のリンクから開いてください。",
  lineCount: (count) => `${count}行`,
  copy: "ファイルをコピー",
  copied: "コピーしました。",
  clipboardBlocked: "ブラウザーがコピーを許可しませんでした。",
};
