import type { OpenDatabaseMessages } from "../en/open-database.ts";

export const messages: OpenDatabaseMessages = {
  open: (size) => `このタブでPostgreSQLを開く（${size}）`,
  downloadSize: (size) =>
    `開くと${size}を読み込みます。携帯回線なら、Wi-Fiにつないでからのほうがよいかもしれません。`,
  savedSteps: (count) =>
    `このタブには前回の操作が${count}件残っています。開くと、同じ順にもう一度行います。`,
  progress: "PostgreSQLの読み込み",
  loading: "PostgreSQLを読み込んでいます…",
  loaded: (received, total) => `${received}／${total}`,
  starting: "データベースを起動しています…",
  migrating: "テーブルを作成しています…",
  stopped: "止めました。このタブでは何も動いていません。",
  stalled: (seconds) =>
    `${seconds}秒間、何も届きませんでした。接続を確かめて、もう一度ボタンを押してください。最後まで届いたファイルはブラウザーに残っています。`,
  startTimedOut: (seconds) =>
    `${seconds}秒たってもデータベースが起動しませんでした。ほかのタブを閉じて試すか、別の端末をお使いください。このページは、起動しなくても最後まで読めます。`,
  broken: (message) =>
    `データベースを開けませんでした（${message}）。接続を確かめて、ページを読み込み直してください。`,
  unsupported: (message) =>
    `データベースを開けませんでした（${message}）。ブラウザーが古いか、WebAssemblyを動かす許可がないのかもしれません。`,
};
