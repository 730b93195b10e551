import type { LayoutMessages } from "../en/layout.ts";

export const messages: LayoutMessages = {
  siteName: "Receipts",
  skipToContent: "本文へ",
  siteNavigation: "サイト内",
  home: "ホーム",
  docs: "ドキュメント",
  blog: "ブログ",
  demos: "デモ",
  notes: "仕組み",
  audit: "監査",
  search: "検索",
  repository: "リポジトリ",
  runs: "実行の一覧",
  engineering: "エンジニアリング",
  breadcrumb: "現在位置",
  contents: "このページの内容",
  searchShortcut: "/ または Ctrl+K で開きます",
  theme: { toLight: "ライトテーマに切り替える", toDark: "ダークテーマに切り替える" },
  runSummary: ({ all, good, notRun, recorded, mark }) =>
    [
      ...(mark === "unavailable" ? [] : [notRun === 0 ? `${all}件の実行` : `${all}件中`]),
      `再現${good}件`,
      ...(recorded > 0 ? [`記録値${recorded}件`] : []),
      ...(notRun > 0 ? [`未実行${notRun}件`] : []),
    ].join("、"),
  readingTime: (minutes) => `読了 約 ${minutes} 分`,
  team: "Receipts 編集部",
  byline: (authors) => `文 ${authors.join("、")}`,
  footer:
    "点線の付いた数字は、サイトのビルド時にプログラムが出力したものです。プログラムと入力と結果を、すべて公開しています。",
  footerNotRun:
    "点線の付いた数字は、プログラムが出力したものです。このビルドで実行していないものは、承認済みの結果を表示しています。",
  footerRepository: "ソースのリポジトリ",
  footerManifest: "マニフェスト",
  footerChecksums: "チェックサム",
  previousPost: "前の記事",
  nextPost: "次の記事",
  notFound: "このURLにページはありません",
  notFoundHelp: "ページが移動したか、リンクが間違っている可能性があります。",
};
