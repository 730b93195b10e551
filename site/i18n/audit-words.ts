import type { FileGroup, Mark } from "../islands/audit/rows.ts";

const en = {
  go: "Now check every file",
  choices: "Choose what is checked",
  again: "Check everything again",
  withPages: "Pages, their scripts and styles too",
  withDatabase: (size: string) => `The ledger's runs too: this loads PostgreSQL, ${size}`,
  manifestDigest: "SHA-256 that the manifest must have (from a checkout; may stay empty)",
  executionDigest:
    "SHA-256 that execution.json must have, which covers the pages too (noted earlier, or signed; may stay empty)",
  digestWrong: "A SHA-256 is 64 hexadecimal digits.",
  edit: "Change an input first",
  editHelp:
    "Test the check itself: change one input, and the page repeats the runs that read it with your text. It marks them as edited, because their outcome says nothing about the published result.",
  editWhich: "Input to change",
  editText: "Your text",
  editUnreachable: "It could not be fetched.",
  editedBy: (path: string) => `You changed ${path}, so nothing is claimed.`,
  editedSame: "The run still wrote the same bytes.",
  runsEdited: (count: number) =>
    count === 1
      ? "1 run read an input that you changed."
      : `${count} runs read an input that you changed.`,
  starting: "Fetching the audit program and the manifest…",
  readingFiles: "Reading files and comparing digests…",
  running: "Repeating runs in this browser…",
  fileProgress: (done: number, of: number) => `Files: ${done} of ${of}`,
  runProgress: (done: number, of: number) => `Runs: ${done} of ${of}`,
  caption: "What this browser found",
  what: "What",
  served: "Served as listed",
  repeated: "Repeated here",
  groups: {
    lists: "Manifest, checksum list and tools",
    sources: "Sources that the runs were given",
    schemas: "Schemas",
    pages: "Pages, their scripts and styles",
  } satisfies Record<FileGroup, string>,
  marks: {
    good: "good",
    bad: "bad",
    unknown: "unknown",
    unavailable: "unavailable",
    edited: "edited",
  } satisfies Record<Mark, string>,
  kinds: {
    changed: "changed",
    "line endings": "line endings",
    missing: "missing",
    extra: "not listed",
    "could not check": "could not be read",
    "other result": "other result",
    "wrong certificate": "wrong certificate",
  },
  files: (count: number) => (count === 1 ? "1 file" : `${count} files`),
  waiting: "…",
  noRun: "–",
  needs: {
    server: "needs a PostgreSQL server",
    program: "its program is not in this page",
    database: "needs the database: tick it above, or repeat the run on its own page",
  },
  otherInputs: (names: string) =>
    `This host does not serve ${names} as the manifest has it, so nothing is claimed of the program.`,
  betweenSentences: " ",
  done: (mark: Mark) => `Result: ${mark}.`,
  allFilesGood: (count: number) => `All ${count} files that were read are as listed.`,
  filesWrong: (count: number) =>
    count === 1
      ? "Something is wrong with 1 file."
      : `There are ${count} things wrong with the files.`,
  runsGood: (good: number, of: number) =>
    `${good} of ${of} runs were repeated here and gave the bytes that the manifest lists.`,
  runsBad: (count: number) =>
    count === 1 ? "1 run gave something else." : `${count} runs gave something else.`,
  runsUnknown: (count: number) =>
    count === 1 ? "1 run gave no answer." : `${count} runs gave no answer.`,
  runsUnavailable: (count: number) =>
    count === 1 ? "1 run cannot be repeated here." : `${count} runs cannot be repeated here.`,
  stopped: "You stopped it: what is not in the table was not checked.",
  noProgram: (why: string) =>
    `The audit program could not be loaded, so nothing is claimed: ${why}`,
  notChecked: "Not checked",
  gaps: {
    origin: (manifest: string) =>
      `Whether this is the manifest of the sources: someone who changes everything can write all digests anew. This manifest has SHA-256 ${manifest}; compare it with that of a checkout, above.`,
    signature: () => "Who published it: no signature was verified.",
    rerun: () =>
      "Runs that are marked unavailable: in a checkout, npm run rerun -- --only and the name of the run repeats one.",
    certificates: () =>
      "Whether the certificates inside the results add up: npm run audit checks them.",
    clocks: () =>
      "What execution.json says of clocks, memory, machine and tools: there are no expected values for them.",
    unlisted: () => "Whether the host has unlisted files: a browser cannot list its folders.",
    "pages not held": (_: string, execution: string) =>
      `Whether the pages are those that were published: the manifest holds no page, and whoever changes one can write execution.json anew. It has SHA-256 ${execution}; compare it with one that you trust, above.`,
    "kept by the host": () =>
      "_headers or 404.html: like many hosts, this one does not serve the file, so the page cannot compare it.",
    pages: () => "Pages, their scripts and styles: the list that has their digests was not there.",
    skipped: () => "Pages, their scripts and styles: you left them out.",
  },
  copyText: "Copy the report as text",
  copyJson: "Copy it as JSON",
  copied: "Copied.",
  notCopied: "The browser would not copy it. The report is selected below:",
};

export type AuditWords = typeof en;

const ja: AuditWords = {
  go: "すべてのファイルを検証する",
  choices: "検証する範囲を選ぶ",
  again: "もう一度すべて検証する",
  withPages: "ページとそのスクリプト、スタイルも",
  withDatabase: (size) => `台帳の実行も（PostgreSQL を読み込みます。${size}）`,
  manifestDigest: "マニフェストがもつべき SHA-256（クローンしたリポジトリから。空でもよい）",
  executionDigest:
    "execution.json がもつべき SHA-256（ページも含めて押さえます。前に控えたもの、または署名されたもの。空でもよい）",
  digestWrong: "SHA-256 は 16 進の 64 桁です。",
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
  running: "このブラウザーで実行を繰り返しています…",
  fileProgress: (done, of) => `ファイル ${done} / ${of}`,
  runProgress: (done, of) => `実行 ${done} / ${of}`,
  caption: "このブラウザーが見つけたこと",
  what: "対象",
  served: "一覧どおりに配られているか",
  repeated: "ここで繰り返した結果",
  groups: {
    lists: "マニフェスト、チェックサムの一覧、道具",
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
  otherInputs: (names) =>
    `このサーバーが配る ${names} はマニフェストのものと違うので、プログラムについては判定できません。`,
  betweenSentences: "",
  done: (mark) => `結果：${ja.marks[mark]}。`,
  allFilesGood: (count) => `読んだ ${count} ファイルは、すべて一覧のとおりでした。`,
  filesWrong: (count) => `ファイルに ${count} 件の問題があります。`,
  runsGood: (good, of) =>
    `${of} 件の実行のうち ${good} 件をここで繰り返し、マニフェストにあるとおりのバイト列になりました。`,
  runsBad: (count) => `${count} 件は違う結果になりました。`,
  runsUnknown: (count) => `${count} 件は答えが出ませんでした。`,
  runsUnavailable: (count) => `${count} 件はここでは繰り返せません。`,
  stopped: "途中で止めました。表にないものは検証していません。",
  noProgram: (why) => `監査プログラムを読み込めなかったので、判定できません：${why}`,
  notChecked: "検証していないこと",
  gaps: {
    origin: (manifest) =>
      `これがソースのマニフェストかどうか。すべてを書き換える者は、ダイジェストもすべて書き直せます。このマニフェストの SHA-256 は ${manifest} です。クローンしたリポジトリのものと、上の欄で比べてください。`,
    signature: () => "誰が公開したか。署名は検証していません。",
    rerun: () =>
      "「実行不可」となった実行。クローンしたリポジトリでなら、npm run rerun -- --only に実行の名前を続けると繰り返せます。",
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
};

export const auditWords = { en, ja };
