const en = {
  description: (path: string) => `The source of ${path}, with its digest and the runs that use it.`,
  readBy: "Used by",
  notRead:
    "This file is not an input of any run. It is program source that an article quotes, shown as of this build.",
  lineCount: (count: number) => (count === 1 ? "1 line" : `${count} lines`),
  copy: "Copy the file",
  copied: "Copied.",
  notCopied: "The browser blocked clipboard access.",
};

const ja: typeof en = {
  description: (path) => `${path} の全行と、そのダイジェスト、これを読む実行。`,
  readBy: "これを読む実行",
  notRead:
    "このファイルを入力にする実行はありません。プログラムの一部で、記事が引用しています。内容はこのサイトをビルドしたときのものです。",
  lineCount: (count) => `${count} 行`,
  copy: "ファイルをコピー",
  copied: "コピーしました。",
  notCopied: "ブラウザーがコピーを許可しませんでした。",
};

export const sourceMessages = { en, ja };
