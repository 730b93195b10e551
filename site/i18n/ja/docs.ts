import type { DocsMessages } from "../en/docs.ts";

export const messages: DocsMessages = {
  menu: "ドキュメントの目次",
  neighbours: "前後のページ",
  previous: "前のページ",
  next: "次のページ",
  edit: "このページを編集する",
  rendering: "描画結果を見る",
  markdown: "Markdownで表示する",
  generated: "このページは、ビルド時にプログラムのソースから生成しています。",
  untranslated: "このページはまだ翻訳されていないため、英語版を表示しています。",
  outdated: "翻訳後に英語版が更新されたため、このページの内容は古い可能性があります。",
  readOriginal: "英語版を読む",
  callouts: { warning: "警告", note: "補足" },
};
