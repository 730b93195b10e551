const en = {
  title: "Changes since the last deploy",
  notBuilt: "These pages were rendered without a full build, so there is nothing to compare.",
  noPreviousDeploy: "This build was not given a previous deploy to compare with.",
  noChanges: (unchanged: number) =>
    `No changes: all ${unchanged} runs have the same inputs and outputs as before.`,
  summary: (changed: number, unchanged: number) =>
    `${changed === 1 ? "1 run" : `${changed} runs`} changed; ${unchanged} did not.`,
  changes: { added: "added", removed: "removed", changed: "changed" },
  parts: { row: "manifest entry", material: "input", product: "output", byproduct: "stream" },
  before: "before",
  after: "after",
  none: "none",
  more: (count: number) => `and ${count} more differences`,
  rawData: "Raw data",
  homeLink: "Changes since the last deploy",
  buildersTitle: "Independent builds",
  buildersHelp:
    "Each of these machines executed the manifest, except for runs marked “not run”, and compared its outputs with the accepted results. The first one built this site.",
  machine: "Machine",
  verdicts: "Verdicts",
  log: "log",
};

const ja: typeof en = {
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
  more: (count) => `ほか ${count} か所`,
  rawData: "同じ内容のデータ",
  homeLink: "前回の公開から変わったこと",
  buildersTitle: "実行したマシン",
  buildersHelp:
    "どれも単独でマニフェストを実行し（「未実行」のものを除く）、承認済みのバイト列と比べました。最初の一台がこのサイトをビルドしています。",
  machine: "マシン",
  verdicts: "判定",
  log: "ログ",
};

export const deployMessages = { en, ja };
