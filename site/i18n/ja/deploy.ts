import type { DeployMessages } from "../en/deploy.ts";

export const messages: DeployMessages = {
  title: "前回の公開から変わったこと",
  notBuilt: "このページはビルドを経ずに表示されているため、比べる相手がありません。",
  noPreviousDeploy: "このビルドが知る限り、前回の公開はありません。比べる相手もありません。",
  noChanges: (unchanged) =>
    `何も変わっていません。${unchanged} 件の実行はどれも、前回と同じバイト列を読み、同じバイト列を書きます。`,
  summary: (changed, unchanged) => `${changed} 件の実行が前回と違い、${unchanged} 件は同じです。`,
  changes: { added: "追加", removed: "廃止", changed: "変更" },
  parts: { row: "行", material: "入力", product: "出力", byproduct: "ストリーム" },
  before: "前回",
  after: "今回",
  none: "なし",
  moreDifferences: (count) => `ほか ${count} か所`,
  rawData: "同じ内容のデータ",
  homeLink: "前回の公開から変わったこと",
  buildersTitle: "実行したマシン",
  buildersHelp:
    "どれも単独でマニフェストを実行し（「未実行」のものを除く）、承認済みのバイト列と比べました。最初の一台がこのサイトをビルドしています。",
  machine: "マシン",
  verdicts: "判定",
  log: "ログ",
};
