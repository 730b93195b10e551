import type { AccessibilityMessages } from "../en/accessibility.ts";

export const messages: AccessibilityMessages = {
  title: "アクセシビリティ",
  description: "キーボード、読み上げ、JavaScriptなしでの利用への対応と、検証の方法。",
  lede: "このサイトは、読み上げでも、キーボードでも、どの文字サイズでも、JavaScriptなしでも読めます。",
  featuresTitle: "対応していること",
  features: [
    "結果、ソース、図は、すべてJavaScriptなしで読めます。JavaScriptが必要なのは、プログラムの実行だけです。",
    "すべての操作を、ページの順にキーボードで行えます。プログラムの結果は読み上げられます。",
    "判定は、色だけでなく、言葉と形でも示します。",
    "図には説明があり、同じ内容の表もあります。",
    "幅320ピクセルでも、2倍の文字サイズでも、文章は折り返します。横にスクロールするのは、コードと表だけです。",
    "配色はシステムの設定に従い、切り替えもできます。動きを減らす設定では、何も動きません。",
    "ページと、ほかの言語の部分には、言語を指定しています。",
  ],
  automatedChecksTitle: "検証の方法",
  automatedChecks:
    "公開する前に、各種類のページを1つずつ、両方の言語と配色でaxeが検査します。違反が1つでもあれば公開しません。次が検査の結果です。",
  downloadReport: "報告のファイル",
  noReport: "このビルドには報告が付いていません。",
  needsScript: "要約の表示にはJavaScriptが必要です。報告のファイルはこちらです。",
  summary: (pages, passes, violations, version) =>
    `axe ${version}が${pages}ページを検査し、合格は${passes}件、違反は${violations}件でした。`,
  needsReview: "人が判断するもの：",
  weightTitle: "ページの読み込み量",
  weight:
    "軽いページは、遅い回線や古いスマートフォンでも読み込めます。各種類のページが最初に読み込む量を、圧縮後のキロバイトで示します。上限を超えると、ビルドは止まります。",
  weightTable: {
    caption: "各種類のページを1つずつ",
    page: "ページ",
    reading: "HTMLとCSS",
    scripts: "JavaScript",
    fonts: "フォント",
    requests: "リクエスト数",
    budget: "上限",
    component: "コンポーネント",
    onDemandTitle: "必要なときに読み込むもの",
    partNames: {
      solver: "ソルバー。ここで何かを実行するとき",
      "language for the editor": "言語の処理系。エディターのため",
      editor: "エディター",
      "names in the editor": "エディターの補完と名前の変更",
      race: "競合状態のデモ。順番を選ぶとき",
      database: "PostgreSQLと、用意済みのクラスター",
    },
  },
  weightUnavailable: "表を取得できませんでした。ファイルはこちらです。",
  knownGapsTitle: "検証していないこと",
  knownGaps: [
    "ツールで見つかる問題は一部です。スクリーンリーダーを日常的に使う人には、まだ試してもらっていません。",
    "axeでの検査は、Chromiumだけで行っています。",
    "ソースコードは、読み上げでは理解しにくいものです。抜粋は、テキストファイルでも入手できます。",
  ],
};
