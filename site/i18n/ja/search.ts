import type { SearchMessages } from "../en/search.ts";

export const messages: SearchMessages = {
  description: "ドキュメント、記事、デモを、コードも含めて検索します。",
  label: "サイト内を検索",
  needsScript: "検索にはJavaScriptが必要です。",
  noResults: "一致するページはありません。",
  oneResult: "1件見つかりました。",
  severalResults: "#件見つかりました。",
  topResults: "上位#件を表示しています。",
  droppedWords: "#を除いて検索しました。",
  approximateWords: "#を含むページがないため、近い語で検索しました。",
  results: "検索結果",
  close: "閉じる",
  allPages: "ページの一覧",
  quoteWords: (words) => words.map((word) => `「${word}」`).join(""),
};
