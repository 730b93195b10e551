import type { SearchMessages } from "../en/search.ts";

export const messages: SearchMessages = {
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
  quoteWords: (words) => words.map((word) => `「${word}」`).join(""),
};
