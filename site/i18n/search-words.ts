const en = {
  description: "Search the documentation, posts and demos, including their code.",
  label: "Search this site",
  needsScript: "Search needs JavaScript.",
  // The script replaces # with a count or with words of the query.
  none: "No results.",
  one: "1 result.",
  some: "# results.",
  most: "Showing the best # results.",
  dropped: "Left out of the search: #.",
  approximate: "No page contains #, so similar words are shown.",
  broken: "The search index could not be loaded. Try again in a moment.",
  results: "Results",
  everything: "All pages",
};

const ja: typeof en = {
  description: "ドキュメント、記事、デモを、コードも含めて検索します。",
  label: "サイト内を検索",
  needsScript: "検索にはJavaScriptが必要です。",
  none: "一致するページはありません。",
  one: "1件見つかりました。",
  some: "#件見つかりました。",
  most: "上位#件を表示しています。",
  dropped: "#を除いて検索しました。",
  approximate: "#を含むページがないため、近い語で検索しました。",
  broken: "索引を取得できませんでした。少し待って、もう一度試してください。",
  results: "検索結果",
  everything: "ページの一覧",
};

export const searchMessages = { en, ja };
