import type { RerunMessages } from "../en/rerun.ts";

export const messages: RerunMessages = {
  runWithSolver: (kilobytes) => `ここで実行する（yichus最大${kilobytes} kBをダウンロード）`,
  runWithDatabase: (size) => `ここで実行する（PostgreSQL ${size}をダウンロード）`,
  runAgain: "もう一度実行する",
  running: "同じプログラムをこのブラウザーで実行しています…",
  stage: {
    fetching: "入力と公開中の結果を取得しています…",
    comparing: "出力を比較しています…",
    loading: "ブラウザー用のPostgreSQLを読み込んでいます…",
    migrating: "新しいデータベースを最新のスキーマにしています…",
    compile: "ソースをコンパイルしています…",
    read: "バッチを読んでいます…",
    decide: "判定しています…",
    replay: "ハンドラーでリプレイしています…",
    unfold: "プログラムをステップに展開しています…",
    explore: "インターリービングを調べています…",
    judge: "性質を判定しています…",
    test: "テストを実行しています…",
    result: "結果を書いています…",
  },
  good: "再現",
  filesMatch: "一致",
  bad: "不一致",
  unknown: "不明",
  outputMatches: (name, bytes) => `出力（${bytes}バイト）は、公開中の${name}と一致しました。`,
  outputDiffers: (name, offset) =>
    `出力は、公開中の${name}と違います。最初に違うのは${offset}バイト目です。`,
  differenceAt: (pointer, before, after) =>
    `${pointer === "" ? "最上位" : pointer}では、公開中が${before}、ここでは${after}。`,
  absent: "なし",
  published: "公開中",
  local: "ここ",
  digest: "SHA-256",
  downloadPublished: (name) => `公開中の${name}を保存`,
  downloadLocal: (name) => `このブラウザーの${name}を保存`,
  servedFilesMatch: (files) =>
    `この実行のためにサーバーが配信する${files}個のファイルは、どれもビルドが作ったものと同じです。`,
  servedFileDiffers: (name) => `このサーバーが配信する${name}は、ビルドが作ったものと違います。`,
  built: "ビルド時",
  exitCodeDiffers: (expected, actual) =>
    `ここでの終了コードは${actual}でした。公開中の実行は${expected}で終わっています。`,
  notWritten: (name) => `ここでは${name}が出力されませんでした。`,
  tookTooLong: (seconds) =>
    `${seconds}秒以内に終わらなかったので、判定できません。もう一度試すか、上のコマンドを手元で実行してください。`,
  stopped: "終了する前に中止したので、判定できません。",
  broken: (message) => `プログラムを実行できなかったので、判定できません：${message}`,
  fetchFailed: (message) => `ファイルを取得できなかったので、判定できません：${message}`,
  insecure: (reason) => `${reason}そのため、判定できません。`,
};
