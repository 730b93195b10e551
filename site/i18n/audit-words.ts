import type { AuditMark, FileGroup } from "../islands/audit/verdicts.ts";

const en = {
  start: "Audit the whole site",
  options: "Audit options",
  runAgain: "Run the audit again",
  withPages: "Include pages, scripts and styles",
  withDatabase: (size: string) => `Include the ledger runs (loads PostgreSQL, ${size})`,
  manifestDigest: "Expected SHA-256 of the manifest (optional; take it from a checkout)",
  executionDigest:
    "Expected SHA-256 of execution.json, which also covers the pages (optional; use a recorded or signed value)",
  invalidDigest: "A SHA-256 is 64 hexadecimal digits.",
  edit: "Edit an input first",
  editHelp:
    "Test the audit itself: edit one input, and every run that reads it uses your version. These runs are marked as edited, because their output says nothing about the published result.",
  editWhich: "Input to edit",
  editText: "Your version",
  editUnreachable: "The input could not be fetched.",
  editedBy: (path: string) => `You edited ${path}, so this run has no verdict.`,
  editedSame: "The output is still identical.",
  runsEdited: (count: number) =>
    count === 1
      ? "1 run used an input that you edited."
      : `${count} runs used an input that you edited.`,
  starting: "Fetching the audit program and the manifest…",
  readingFiles: "Downloading files and comparing digests…",
  running: "Rerunning programs in this browser…",
  fileProgress: (done: number, total: number) => `Files: ${done} of ${total}`,
  runProgress: (done: number, total: number) => `Runs: ${done} of ${total}`,
  caption: "Audit results",
  itemColumn: "Item",
  publishedColumn: "Published files",
  rerunColumn: "Rerun",
  groups: {
    lists: "Manifest, checksum list and tools",
    sources: "Inputs",
    schemas: "Schemas",
    pages: "Pages, scripts and styles",
  } satisfies Record<FileGroup, string>,
  marks: {
    good: "good",
    bad: "bad",
    unknown: "unknown",
    unavailable: "unavailable",
    edited: "edited",
  } satisfies Record<AuditMark, string>,
  kinds: {
    changed: "changed",
    "line endings": "line endings",
    missing: "missing",
    extra: "not listed",
    "could not check": "could not be read",
    "other result": "different result",
    "wrong certificate": "invalid certificate",
  },
  files: (count: number) => (count === 1 ? "1 file" : `${count} files`),
  waiting: "…",
  noRun: "–",
  needs: {
    server: "needs a PostgreSQL server",
    program: "its program does not run in a browser",
    database:
      "needs the in-browser database: include the ledger runs above, or use the run’s own page",
  },
  inputsDiffer: (names: string) =>
    `This host serves a version of ${names} that differs from the manifest, so the rerun has no verdict.`,
  sentenceSeparator: " ",
  done: (mark: AuditMark) => `Result: ${mark}.`,
  allFilesGood: (count: number) => `All ${count} files checked match their digests.`,
  fileProblems: (count: number) =>
    count === 1 ? "1 file problem was found." : `${count} file problems were found.`,
  runsGood: (good: number, total: number) =>
    `${good} of ${total} runs were rerun here and match the manifest.`,
  runsBad: (count: number) =>
    count === 1 ? "1 run produced different output." : `${count} runs produced different output.`,
  runsUnknown: (count: number) =>
    count === 1 ? "1 run has no verdict." : `${count} runs have no verdict.`,
  runsUnavailable: (count: number) =>
    `${count === 1 ? "1 run" : `${count} runs`} cannot run in a browser.`,
  stopped: "You stopped the audit, so it is incomplete.",
  noProgram: (reason: string) =>
    `The audit program could not be loaded, so nothing was checked: ${reason}`,
  notChecked: "Not checked",
  gaps: {
    origin: (manifest: string) =>
      `Whether this manifest matches the repository. An attacker who controls the host can recompute every digest. This manifest has SHA-256 ${manifest}; enter the digest from a checkout under “Audit options” to compare them.`,
    signature: () => "The publisher: no signature was verified.",
    rerun: () =>
      "Runs marked unavailable or skipped. To rerun one in a checkout, use npm run rerun -- --only ID.",
    certificates: () => "The certificates inside the results. npm run audit verifies them.",
    clocks: () =>
      "Timings, memory, machine and tool versions in execution.json, which have no expected values.",
    unlisted: () => "Unlisted files on the host: a browser cannot list directories.",
    "pages not held": (_: string, execution: string) =>
      `Whether the pages are the ones that were published. The manifest does not cover pages, and anyone who changes one can also rewrite execution.json. Its SHA-256 is ${execution}; enter a digest that you trust under “Audit options” to compare them.`,
    "kept by the host": () =>
      "_headers or 404.html: like many hosts, this one does not serve the file, so it cannot be compared.",
    pages: () => "Pages, scripts and styles: their digest list is missing.",
    skipped: () => "Pages, scripts and styles: you excluded them.",
  },
  copyText: "Copy the report as text",
  copyJson: "Copy as JSON",
  copied: "Copied.",
  notCopied: "The browser blocked clipboard access. The report is selected below:",
  durationNotice: `The audit downloads every published file and reruns programs in this tab. It can take a minute or more, and you can stop it at any time.`,
  runSkipped: (size: string) => `Audit again with the skipped runs (loads PostgreSQL, ${size})`,
  skipped: "skipped",
  runsSkipped: (count: number) =>
    `${count === 1 ? "1 ledger run was" : `${count} ledger runs were`} skipped to avoid downloading PostgreSQL.`,
};

export type AuditMessages = typeof en;

const ja: AuditMessages = {
  start: "すべてのファイルを検証する",
  options: "検証する範囲を選ぶ",
  runAgain: "もう一度すべて検証する",
  withPages: "ページとそのスクリプト、スタイルも",
  withDatabase: (size) => `台帳の実行も（PostgreSQL を読み込みます。${size}）`,
  manifestDigest: "マニフェストのSHA-256の期待値（任意。クローンしたリポジトリの値）",
  executionDigest:
    "execution.jsonのSHA-256の期待値（任意。ページも検証対象になります。控えておいた値か署名済みの値）",
  invalidDigest: "SHA-256 は 16 進の 64 桁です。",
  edit: "先に入力を変える",
  editHelp:
    "入力を1つ変えると、その入力を読む実行を、変えた内容で再実行します。判定は「編集済み」になり、公開中の結果の判定には使いません。",
  editWhich: "変える入力",
  editText: "変更後の内容",
  editUnreachable: "取得できませんでした。",
  editedBy: (path) => `${path} を変えたので、判定できません。`,
  editedSame: "それでも同じバイト列になりました。",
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
  kinds: {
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
  done: (mark) => `結果：${ja.marks[mark]}。`,
  allFilesGood: (count) => `読んだ ${count} ファイルは、すべて一覧のとおりでした。`,
  fileProblems: (count) => `ファイルに ${count} 件の問題があります。`,
  runsGood: (good, total) =>
    `${total} 件の実行のうち ${good} 件をここで再実行し、マニフェストと一致しました。`,
  runsBad: (count) => `${count} 件は違う結果になりました。`,
  runsUnknown: (count) => `${count} 件は答えが出ませんでした。`,
  runsUnavailable: (count) => `${count} 件はブラウザーでは実行できません。`,
  stopped: "途中で止めました。表にないものは検証していません。",
  noProgram: (reason) => `監査プログラムを読み込めなかったので、判定できません：${reason}`,
  notChecked: "検証していないこと",
  gaps: {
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
  notCopied: "ブラウザーがコピーを許可しませんでした。選択した状態で置いておきます。",
  durationNotice:
    "公開中のファイルをすべてダウンロードし、このタブでプログラムを再実行します。1分以上かかることがあります。いつでも中止できます。",
  runSkipped: (size) => `スキップした実行も含めて検証する（PostgreSQLを読み込みます。${size}）`,
  skipped: "スキップ",
  runsSkipped: (count) =>
    `台帳の実行${count}件は、PostgreSQLのダウンロードを避けるためスキップしました。`,
};

export const auditMessages = { en, ja };
