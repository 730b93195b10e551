import type { DeployMessages } from "../en/deploy.ts";

export const messages: DeployMessages = {
  title: "前回の公開から変わったこと",
  notBuilt: "このページはビルドを経ずに表示されているため、比較の対象がありません。",
  noPreviousDeploy: "このビルドには、比較する前回の公開が指定されていません。",
  noChanges: (unchanged) =>
    `何も変わっていません。${unchanged} 件の実行はどれも、入力も出力も前回と同じです。`,
  summary: (changed, unchanged) => `${changed} 件の実行が前回と違い、${unchanged} 件は同じです。`,
  changes: { added: "追加", removed: "廃止", changed: "変更" },
  parts: { row: "マニフェストの項目", material: "入力", product: "出力", byproduct: "ストリーム" },
  before: "前回",
  after: "今回",
  none: "なし",
  moreDifferences: (count) => `ほか ${count} か所`,
  rawData: "生データ",
  homeLink: "前回の公開から変わったこと",
  buildersTitle: "実行したマシン",
  buildersHelp:
    "どれも単独でマニフェストを実行し（「未実行」のものを除く）、承認済みの結果と比較しました。最初の1台がこのサイトをビルドしています。",
  machine: "マシン",
  verdicts: "判定",
  log: "ログ",
};
