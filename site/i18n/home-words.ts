/** A link to a page, by its path without the language. */
type Link = { readonly path: string; readonly title: string };

/** A link with a one-sentence description of its target. */
export type LinkCard = Link & { readonly description: string };

const yichus: Link = { path: "docs/race", title: "yichus" };
const evenly: Link = { path: "docs/evenly", title: "evenly" };
const receipts: Link = { path: "docs/receipts", title: "receipts" };

const en = {
  title: "race testing for PostgreSQL, a double-entry ledger, and reproducible docs",
  description:
    "Documentation and live demos for yichus, evenly and receipts. Every result on this site is computed at build time, and you can rerun it.",
  intro: [
    "Receipts documents three tools: ",
    yichus,
    " finds race conditions in PostgreSQL transactions, ",
    evenly,
    " is a double-entry ledger, and ",
    receipts,
    " recomputes every result on this site at build time.",
  ] as readonly (string | Link)[],
  race: ["Two people buy the last ticket.", "You choose who goes next."],
  moreRaces: "More races, including one that no isolation level prevents",
  ownCode: {
    title: "Run this on your own code",
    text: "yichus runs your transactions in every interleaving on a real PostgreSQL, and prints one that fails. Write them as SQL, or call your own functions from a test. You need Node, and PostgreSQL 15 or newer.",
    quickStart: "Race testing quick start",
    install: "Installation",
  },
  toolsTitle: "Get started",
  tools: [
    {
      path: "docs/race",
      title: "yichus race",
      description: "Find lost updates, write skew and deadlocks in SQL or application code.",
    },
    {
      path: "docs/admit",
      title: "yichus admit",
      description:
        "Decide which operations in a batch are safe in any order and can commit in one write.",
    },
    {
      path: "docs/evenly",
      title: "evenly",
      description: "Track shared expenses in an append-only ledger, and verify its history.",
    },
    {
      path: "docs/receipts",
      title: "receipts",
      description:
        "Rerun the commands behind your published numbers, and fail the build when one changes.",
    },
  ] as readonly LinkCard[],
  allDocs: "All documentation",
  glossary: "Glossary",
  demosTitle: "Try it in your browser",
  demos: [
    {
      path: "demos/ledger-live",
      title: "Break a ledger",
      description:
        "PostgreSQL runs in this tab. Rewrite history as the owner, and see what the verifier finds.",
    },
    {
      path: "demos/admission",
      title: "Admit a batch",
      description: "See which transfers need no lock, and why the others are deferred.",
    },
    {
      path: "demos/interleavings",
      title: "Step through a race",
      description:
        "A model checker explores every interleaving and shows the shortest one that fails.",
    },
    {
      path: "audit",
      title: "Audit this site",
      description:
        "Your browser downloads every file, reruns the programs and compares the output.",
    },
  ] as readonly LinkCard[],
  exampleTitle: "How an outbox loses an event",
  example: [
    "Two transactions insert events into an outbox table, and a relay reads them in ID order. Of the ",
    " possible interleavings, ",
    " lose an event, with no error and nothing in the logs. Here is one, as PostgreSQL ran it.",
  ],
  exampleMore: "Why it happens, and how to fix it",
  allRuns: "List all runs",
  allGood:
    "Each run started in an empty directory with only its declared inputs, and reproduced the accepted output byte for byte. Any difference would have failed the build.",
  someNotRun:
    "Some runs were not executed for this build, so their pages show the accepted results. No executed run differs from its accepted result.",
  notAllGood: "Some runs did not reproduce the accepted result. The audit page has the details.",
  auditLink: "All runs, with digests",
  verifyTitle: "How to verify a number",
  verify: [
    "Click it. A number with a dotted underline shows the program output that it came from.",
    "Rerun it. Every result comes with its command, and many also run in your browser.",
    "Compare it. All inputs and outputs are published, and one checksum list covers them.",
  ],
};

const ja: typeof en = {
  title: "PostgreSQLの競合テスト、複式簿記の台帳、再現できるドキュメント",
  description:
    "yichus、evenly、receiptsのドキュメントとデモです。このサイトの結果はすべてビルド時に計算しており、読者も再実行できます。",
  intro: [
    "Receiptsは3つのツールのドキュメントです。",
    yichus,
    "はPostgreSQLの競合状態を見つけ、",
    evenly,
    "は複式簿記の台帳を管理し、",
    receipts,
    "はこのサイトの結果をビルドのたびに再計算します。",
  ],
  race: ["残り1枚のチケットを2人が買います。", "順番はあなたが決めます。"],
  moreRaces: "ほかの競合状態も試す。どの分離レベルでも防げないものもあります",
  ownCode: {
    title: "自分のコードで試す",
    text: "yichusは、トランザクションを実際のPostgreSQLですべての実行順序（インターリービング）で実行し、失敗する順序を表示します。SQLで書くことも、テストから自分の関数を呼ぶこともできます。NodeとPostgreSQL 15以降が必要です。",
    quickStart: "競合テストのクイックスタート",
    install: "インストール",
  },
  toolsTitle: "使い始める",
  tools: [
    {
      path: "docs/race",
      title: "yichus race",
      description:
        "SQLやアプリケーションのコードから、更新の喪失、書き込みスキュー、デッドロックを見つけます。",
    },
    {
      path: "docs/admit",
      title: "yichus admit",
      description:
        "バッチのうち、どの順序でも安全で、1回の書き込みにまとめられる操作を判定します。",
    },
    {
      path: "docs/evenly",
      title: "evenly",
      description: "割り勘の支出を追記専用の台帳に記録し、履歴を検証します。",
    },
    {
      path: "docs/receipts",
      title: "receipts",
      description:
        "公開している数字の元になるコマンドを再実行し、結果が変わればビルドを失敗させます。",
    },
  ],
  allDocs: "ドキュメントの一覧",
  glossary: "用語集",
  demosTitle: "ブラウザーで試す",
  demos: [
    {
      path: "demos/ledger-live",
      title: "台帳を壊す",
      description:
        "このタブでPostgreSQLが動きます。所有者として履歴を書き換え、検証で何が見つかるかを確かめてください。",
    },
    {
      path: "demos/admission",
      title: "バッチを判定する",
      description: "どの振替にロックが不要で、ほかの振替がなぜ見送られるのかがわかります。",
    },
    {
      path: "demos/interleavings",
      title: "競合状態を1ステップずつ見る",
      description: "モデル検査ですべての実行順序を調べ、失敗する最短の順序を示します。",
    },
    {
      path: "audit",
      title: "このサイトを監査する",
      description:
        "ブラウザーがすべてのファイルを取得し、プログラムを再実行して、結果をバイト単位で比べます。",
    },
  ],
  exampleTitle: "アウトボックスがイベントを失う仕組み",
  example: [
    "2つのトランザクションがイベントをアウトボックスに書き、リレーがIDの順に読みます。実行順序は",
    "通りあり、そのうち",
    "通りでイベントが失われます。エラーは出ず、ログにも残りません。次の図は、PostgreSQLで実行したその一例です。",
  ],
  exampleMore: "原因と対策",
  allRuns: "実行の一覧",
  allGood:
    "どの実行も、宣言した入力だけがある空のディレクトリで起動し、承認済みの内容とバイト単位で同じ結果になりました。1件でも違えば、ビルドは失敗します。",
  someNotRun:
    "このビルドで実行していないものは、承認済みの結果を表示しています。実行したものに、承認済みの結果との違いはありません。",
  notAllGood: "承認済みの結果と違う実行があります。詳しくは監査ページをご覧ください。",
  auditLink: "すべての実行とダイジェスト",
  verifyTitle: "数字を検証する方法",
  verify: [
    "点線の数字をクリックします。プログラムが出力した行が表示されます。",
    "再実行します。結果にはコマンドを添えています。多くはブラウザーでも実行できます。",
    "比較します。入力と出力をすべて公開しており、チェックサムの一覧もあります。",
  ],
};

/** The text of the home page. */
export const homeMessages = { en, ja };
