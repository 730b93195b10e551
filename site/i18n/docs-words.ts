const en = {
  menu: "Documentation menu",
  neighbours: "Previous and next page",
  previous: "Previous",
  next: "Next",
  edit: "Edit this page",
  markdown: "View as Markdown",
  generated: "This page is generated from the program’s source at build time.",
  untranslated: "This page has not been translated yet.",
};

const ja: typeof en = {
  menu: "ドキュメントの目次",
  neighbours: "前後のページ",
  previous: "前のページ",
  next: "次のページ",
  edit: "このページを編集する",
  markdown: "Markdownで表示する",
  generated: "このページは、ビルド時にプログラムのソースから生成しています。",
  untranslated: "このページはまだ翻訳されていないため、英語版を表示しています。",
};

/** The messages of the documentation layout. */
export const docsMessages = { en, ja };
