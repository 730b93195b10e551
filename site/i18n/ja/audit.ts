import type { AuditMessages } from "../en/audit.ts";

export const messages: AuditMessages = {
  start: "すべてのファイルを検証する",
  options: "検証する範囲を選ぶ",
  runAgain: "もう一度すべて検証する",
  includePages: "ページとそのスクリプト、スタイルも",
  includeDatabaseRuns: (size) => `台帳の実行も（PostgreSQL を読み込みます。${size}）`,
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
  editedOutputIdentical: "それでも同じバイト列になりました。",
  runsEdited: (count) => `${count} 件は、あなたが変えた入力を読みました。`,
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
    sources: "実行に渡されたソース",
    schemas: "スキーマ",
    pages: "ページとそのスクリプト、スタイル",
  },
  marks: {
    good: "一致",
    bad: "不一致",
    unknown: "不明",
    unavailable: "実行不可",
    edited: "編集済み",
  },
  problemLabels: {
    changed: "変わっている",
    "line endings": "改行が違う",
    missing: "ない",
    extra: "一覧にない",
    "could not check": "読めなかった",
    "other result": "別の結果",
    "wrong certificate": "証明書の誤り",
  },
  files: (count) => `${count} ファイル`,
  waiting: "…",
  noRun: "–",
  needs: {
    server: "PostgreSQL サーバーが必要",
    program: "プログラムがこのページにない",
    database: "データベースが必要。上の欄で選ぶか、この実行のページで実行できる",
  },
  inputsDiffer: (names) =>
    `このサーバーが配る ${names} はマニフェストのものと違うので、プログラムについては判定できません。`,
  sentenceSeparator: "",
  done: (mark) => `結果：${messages.marks[mark]}。`,
  allFilesMatch: (count) => `読んだ ${count} ファイルは、すべて一覧のとおりでした。`,
  fileProblems: (count) => `ファイルに ${count} 件の問題があります。`,
  runsReproduced: (good, total) =>
    `${total} 件の実行のうち ${good} 件をここで再実行し、マニフェストと一致しました。`,
  runsDiffering: (count) => `${count} 件は違う結果になりました。`,
  runsUnknown: (count) => `${count} 件は答えが出ませんでした。`,
  runsUnavailable: (count) => `${count} 件はブラウザーでは実行できません。`,
  stopped: "途中で止めました。表にないものは検証していません。",
  programLoadFailed: (reason) => `監査プログラムを読み込めなかったので、判定できません：${reason}`,
  notChecked: "検証していないこと",
  uncheckedAspects: {
    origin: (manifest) =>
      `これがソースのマニフェストかどうか。すべてを書き換える者は、ダイジェストもすべて書き直せます。このマニフェストの SHA-256 は ${manifest} です。クローンしたリポジトリのものと、上の欄で比べてください。`,
    signature: () => "誰が公開したか。署名は検証していません。",
    rerun: () =>
      "「実行不可」または「スキップ」の実行。クローンしたリポジトリでは、npm run rerun -- --only ID で再実行できます。",
    certificates: () => "結果に含まれる証明書の計算が合うか。npm run audit が確かめます。",
    clocks: () =>
      "execution.json にある時刻、メモリー、計算機、道具の版。あるべき値がどこにも書かれていません。",
    unlisted: () => "一覧にないファイルが置かれていないか。アドレスからは一覧が取れません。",
    "pages not held": (_, execution) =>
      `ページが公開されたときのままかどうか。マニフェストにページのダイジェストはなく、ページを変える者は execution.json も書き直せます。その SHA-256 は ${execution} です。信用できる値と、上の欄で比べてください。`,
    "kept by the host": () =>
      "_headers か 404.html。多くのサーバーと同じく、このサーバーもこれを配らないので、ここからは比べられません。",
    pages: () => "ページとそのスクリプト、スタイル。ダイジェストの一覧が置かれていませんでした。",
    skipped: () => "ページとそのスクリプト、スタイル。対象から外しました。",
  },
  copyText: "報告をテキストでコピー",
  copyJson: "JSON でコピー",
  copied: "コピーしました。",
  clipboardBlocked: "ブラウザーがコピーを許可しませんでした。選択した状態で置いておきます。",
  durationNotice:
    "公開中のファイルをすべてダウンロードし、このタブでプログラムを再実行します。1分以上かかることがあります。いつでも中止できます。",
  auditSkippedRuns: (size) =>
    `スキップした実行も含めて検証する（PostgreSQLを読み込みます。${size}）`,
  skipped: "スキップ",
  runsSkipped: (count) =>
    `台帳の実行${count}件は、PostgreSQLのダウンロードを避けるためスキップしました。`,
};
