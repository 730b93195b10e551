const en = {
  description: "Every command behind this site’s results, grouped by subject.",
  lede: "A run is a command with pinned inputs and outputs. Each run’s page shows its command, files and digests, and how to repeat it.",
  groups: "Groups of runs",
  auditLink: "Verify all runs in your browser",
};

const ja: typeof en = {
  description: "このサイトの結果の元になるすべてのコマンドを、分野別に掲載しています。",
  lede: "実行記録は、入力と出力を固定したコマンドの記録です。各ページで、コマンド、ファイル、ダイジェスト、再実行の方法を確認できます。",
  groups: "実行記録のグループ",
  auditLink: "すべての実行をブラウザーで検証する",
};

/** The messages of the page that lists all runs. */
export const runListMessages = { en, ja };
