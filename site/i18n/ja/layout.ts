import { site } from "../../../content/site.ts";
import type { LayoutMessages } from "../en/layout.ts";

export const messages: LayoutMessages = {
  siteName: site.name,
  skipToContent: "本文へ",
  oldBrowser: "このページを操作するには、Safari 17.4以降などの新しいブラウザーが必要です。",
  siteNavigation: "サイト内",
  home: "ホーム",
  docs: "ドキュメント",
  blog: "ブログ",
  demos: "デモ",
  benchmarks: "ベンチマーク",
  notes: "仕組み",
  audit: "監査",
  search: "検索",
  repository: "リポジトリ",
  runs: "実行の一覧",
  engineering: "エンジニアリング",
  breadcrumb: "現在位置",
  contents: "このページの内容",
  searchShortcut: "/またはCtrl+Kで開きます",
  theme: { toLight: "ライトテーマに切り替える", toDark: "ダークテーマに切り替える" },
  runSummary: ({ all, good, notRun, recorded, mark }) => {
    const counts = [
      `再現済み${good}件`,
      ...(recorded > 0 ? [`事前に計測${recorded}件`] : []),
      ...(notRun > 0 ? [`未実行${notRun}件`] : []),
    ].join("、");
    return mark === "unavailable" ? counts : `結果${all}件（${counts}）`;
  },
  readingTime: (minutes) => `読了まで約${minutes}分`,
  byline: (authors) => `文：${authors.join("、")}`,
  updated: "更新：",
  footer:
    "点線の付いた数字からは、元になったプログラムの出力を開けます。◆付きの数字は事前に計測したもので、それ以外はこのビルドで再現しました。",
  footerNotRun:
    "点線の付いた数字からは、元になったプログラムの出力を開けます。◆付きの数字は事前に計測したものです。ほかにもこのビルドで実行していないものがあり、承認済みの結果を表示しています。",
  sentenceSeparator: "",
  footerExceptions:
    "ベンチマーク、負荷テスト、ファジング・障害注入・ミューテーションの件数は、デプロイでは再実行しません。",
  footerRepository: "ソースのリポジトリ",
  footerManifest: "マニフェスト",
  footerChecksums: "チェックサム",
  previousPost: "前の記事",
  nextPost: "次の記事",
  notFound: "このURLにページはありません",
  notFoundHelp: "ページが移動したか、リンクが間違っている可能性があります。",
};
