import type { Messages } from "./english.ts";

/** The Japanese text of the components and pages. See english.ts for the meaning of each key. */
export const japaneseMessages: Messages = {
  good: "再現済み",
  bad: "変化あり",
  fail: "失敗",
  unknown: "未承認",
  unavailable: "ここでは未実行",
  edited: "編集済み",
  goodMeans: "このページを作るときに再び実行し、承認済みの結果と一致しました。",
  badMeans: "再び実行しましたが、承認済みの結果とは違うものになりました。",
  failMeans: "再び実行しましたが、宣言どおりに終わりませんでした。",
  unknownMeans: "実行しましたが、比べる相手がまだ承認されていません。",
  unavailableMeans:
    "このページを作ったマシンには必要なものがありません。表示しているのは承認済みの結果です。",
  editedMeans: "入力が、承認済みの結果のものから変わっています。",
  runs: "レシート",
  runsLede:
    "このサイトが示す結果は、どれもプログラムが作ったもので、誰でも同じように実行できます。",
  run: "結果",
  receipt: "レシート",
  verdict: "判定",
  command: "コマンド",
  inFolder: "フォルダー {folder} で",
  exit: "終了コードは {status}",
  needs: "必要なもの",
  sandbox: "サンドボックス",
  sandboxBoth:
    "bubblewrapとNodeのパーミッションモデル。プロジェクトとホームディレクトリは、Nodeとプログラム本体を除いて見えない状態でした。",
  sandboxBubblewrap:
    "bubblewrap。プロジェクトとホームディレクトリは、インストール済みのツールを除いて見えない状態でした。システムのファイルは読み取れました。",
  sandboxNode:
    "Nodeのパーミッションモデルのみ。node:fsによるファイルアクセスは制限されますが、node:sqliteは制限されません。",
  sandboxNone:
    "なし。コマンドは絶対パスで任意のファイルを読み取れ、ネットワークも使える状態でした。",
  outputs: "書き出したもの",
  inputs: "読み込んだもの",
  inputsHelp: "次のファイルだけを置いた空のフォルダーで実行します。",
  withheld: "非公開",
  fromRun: "{run} の出力",
  libraries: "公開していないライブラリ: {names}",
  variables: "環境変数: {names}",
  inexact: "バイト単位の比較ではありません",
  normalized: "出力のうち {patterns} に一致する部分は、比較の前に置き換えています。",
  tolerance: "小数は相対誤差 {tolerance} まで許容します。その範囲内なら承認済みの値を表示します。",
  noStderr: "標準エラー出力は記録していません。",
  printed: "画面に出したもの",
  findings: "見つかったこと",
  accepted: "承認済み",
  now: "今回",
  more: "ほか {count} か所",
  size: "{count} バイト",
  shownRows: "全 {all} 行のうち {shown} 行",
  wholeFile: "{name} の全体",
  everything: "この結果のすべて",
  audit: "自分で確かめる",
  auditLede:
    "このサイトを信じる必要はありません。次のファイル一つで、ここに公開しているものすべてをダイジェストと照合できます。必要なのは Node 20 だけです。",
  auditRead: "実行する前に中身を読んでください：{name}",
  auditSums: "このフォルダーの複製があれば、SHA-256 を計算するほかの道具でも同じことができます。",
  auditRerun:
    "バイト列が同じでも、プログラムが正しいとは限りません。入力も公開しています。手元に置いてコマンドを実行し、結果を比べてください。",
  auditWithheld: "次の入力は非公開のため、それを読む実行は再現できません: {names}",
  manifest: "すべての実行の一覧",
  sums: "全ファイルのダイジェスト",
};
