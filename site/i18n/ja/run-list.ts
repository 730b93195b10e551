import type { RunListMessages } from "../en/run-list.ts";

export const messages: RunListMessages = {
  description: "このサイトの結果の元になるすべてのコマンドを、分野別に掲載しています。",
  lede: "実行記録は、入力と出力を固定したコマンドの記録です。各ページで、コマンド、ファイル、ダイジェスト、再実行の方法を確認できます。",
  groups: "実行記録のグループ",
  auditLink: "すべての実行をブラウザーで検証する",
};
