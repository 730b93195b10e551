import type { AuditMessages } from "../en/audit.ts";

export const messages: AuditMessages = {
  start: "すべてのファイルを検証する",
  options: "検証する範囲を選ぶ",
  runAgain: "もう一度すべて検証する",
  includePages: "ページ、スクリプト、スタイルを含める",
  includeDatabaseRuns: (size) => `台帳の実行を含める（PostgreSQLを読み込みます。${size}）`,
  manifestDigest: "マニフェストのSHA-256の期待値（任意。クローンしたリポジトリの値）",
  executionDigest:
    "execution.jsonのSHA-256の期待値（任意。ページも検証対象になります。控えておいた値か署名済みの値）",
  invalidDigest: "SHA-256 は 16 進の 64 桁です。",
  edit: "先に入力を変える",
  editHelp:
    "入力を1つ変えると、その入力を読む実行を、変えた内容で再実行します。判定は「編集済み」になり、公開中の結果の判定には使いません。",
  editInputLabel: "変える入力",
  editTextLabel: "変更後の内容",
  inputFetchFailed: "取得できませんでした。",
  editedNotice: (path) => `${path} を変えたので、判定できません。`,
  editedOutputIdentical: "それでも出力は公開中のものと同じです。",
  runsEdited: (count) => `${count} 件は、編集した入力を使いました。`,
  starting: "監査プログラムとマニフェストを取得しています…",
  readingFiles: "ファイルを読み、ダイジェストを比べています…",
  running: "このブラウザーで再実行しています…",
  fileProgress: (done, total) => `ファイル ${done} / ${total}`,
  runProgress: (done, total) => `実行 ${done} / ${total}`,
  caption: "検証結果",
  itemColumn: "対象",
  publishedColumn: "公開中のファイル",
  rerunColumn: "再実行",
  groups: {
    lists: "マニフェスト、チェックサムの一覧、ツール",
    sources: "入力",
    schemas: "スキーマ",
    pages: "ページとそのスクリプト、スタイル",
  },
  results: {
    good: "合格",
    bad: "不合格",
    unknown: "不明",
    unavailable: "実行不可",
    edited: "編集済み",
  },
  filesMatch: "一致",
  marks: {
    good: "再現",
    bad: "不一致",
    unknown: "不明",
    unavailable: "実行不可",
    edited: "編集済み",
  },
  problemLabels: {
    changed: "変更あり",
    "line endings": "改行コードの違い",
    missing: "欠落",
    extra: "一覧にない",
    "could not check": "読み取り失敗",
    "other result": "結果の不一致",
    "wrong certificate": "証明書の誤り",
  },
  files: (count) => `${count} ファイル`,
  waiting: "…",
  noRun: "–",
  needs: {
    server: "PostgreSQL サーバーが必要",
    program: "ブラウザーでは動かないプログラム",
    database: "台帳の実行を含めるか、この実行のページで再実行してください",
  },
  inputsDiffer: (names) =>
    `このサーバーが配信する ${names} はマニフェストのものと違うので、プログラムについては判定できません。`,
  sentenceSeparator: "",
  done: (mark) => `結果：${messages.results[mark]}。`,
  allFilesMatch: (count) => `検証した${count}ファイルは、すべてダイジェストと一致しました。`,
  fileProblems: (count) => `ファイルに ${count} 件の問題があります。`,
  runsReproduced: (good, total) =>
    `${total}件の実行のうち${good}件を、このブラウザーで再現しました。`,
  runsDiffering: (count) => `${count} 件は違う結果になりました。`,
  runsUnknown: (count) => `${count} 件は判定できませんでした。`,
  runsUnavailable: (count) => `${count} 件はブラウザーでは実行できません。`,
  stopped: "中止したため、監査は完了していません。",
  programLoadFailed: (reason) => `監査プログラムを読み込めなかったので、判定できません：${reason}`,
  notChecked: "検証していないこと",
  uncheckedAspects: {
    origin: (manifest) =>
      `マニフェストがリポジトリのものと同じかどうか。サーバーを支配する攻撃者は、すべてのダイジェストを計算し直せます。このマニフェストの SHA-256 は ${manifest} です。クローンしたリポジトリのものと、「検証する範囲を選ぶ」の入力欄で比べてください。`,
    signature: () => "誰が公開したか。署名は検証していません。",
    rerun: () =>
      "「実行不可」または「スキップ」の実行。「コマンドラインで監査する」のコマンドで再実行できます。",
    certificates: () => "結果に含まれる証明書。すべてを再実行するコマンドは、証明書も検証します。",
    clocks: () =>
      "execution.json にある時間、メモリ、マシン、ツールのバージョン。これらには期待値がありません。",
    unlisted: () =>
      "一覧にないファイルが置かれていないか。ブラウザーはディレクトリの一覧を取得できません。",
    "pages not held": (_, execution) =>
      `ページが公開されたときのままかどうか。マニフェストにページのダイジェストはなく、ページを改ざんする攻撃者は execution.json も書き直せます。その SHA-256 は ${execution} です。信用できる値と、「検証する範囲を選ぶ」の入力欄で比べてください。`,
    "kept by the host": () =>
      "_headers か 404.html。多くのサーバーと同じく、このサーバーもこれを配信しないので、ここからは比べられません。",
    pages: () => "ページとそのスクリプト、スタイル。ダイジェストの一覧が置かれていませんでした。",
    skipped: () => "ページとそのスクリプト、スタイル。対象から外しました。",
  },
  copyText: "報告をテキストでコピー",
  copyJson: "JSON でコピー",
  copied: "コピーしました。",
  clipboardBlocked: "ブラウザーがコピーを許可しませんでした。下の報告を選択しました。",
  downloadNotice: (siteSize, databaseSize) =>
    `公開中のすべてのファイル（${siteSize === undefined ? "サイズは取得できていません" : `圧縮前で${siteSize}`}）と、台帳の実行に使うPostgreSQL（${databaseSize}）をダウンロードします。このタブでプログラムを再実行するため、数分かかることがあります。いつでも中止でき、「検証する範囲を選ぶ」で対象を減らすこともできます。`,
  skipped: "スキップ",
  runsSkipped: (count) => `台帳の実行${count}件は、指定どおりスキップしました。`,
};
