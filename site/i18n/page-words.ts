import type { Verdict } from "@receipts/formats/engine/manifest.ts";

/** The number of runs, and of those that need each program. */
type RerunCounts = { readonly all: number; readonly postgres: number; readonly bubblewrap: number };

const en = {
  blog: {
    description:
      "Articles on ledgers, outboxes and concurrency control. Every result links to the run that produced it.",
    lede: "Articles on ledgers, outboxes and concurrency control. Every result links to the run that produced it.",
  },
  demos: {
    description: "Try race conditions, batch admission and a double-entry ledger in your browser.",
    lede: "Every demo is interactive, and includes the inputs and commands to reproduce it.",
  },
  notes: {
    description: "How the parts of this project work, and what they cannot promise.",
    lede: "How each part works, what it checks, and what it cannot promise.",
  },
  audit: {
    browserTitle: "How the in-browser audit works",
    browserFiles:
      "The audit answers two questions. First, does the server deliver the files that the build produced? The page fetches every published file, bypassing caches, and compares its digest with the manifest and the checksum list. It uses audit.mjs, which you can also download.",
    browserRuns:
      "Second, do the programs produce these results? The page reruns every command that works in a browser on the published inputs, and compares the output with the digest in the manifest. Nothing leaves your machine.",
    browserVerdicts: [
      ["good", "the bytes match the manifest"],
      ["bad", "the bytes differ; the report shows where"],
      ["unknown", "a download failed or a run did not finish, so there is no verdict"],
      ["unavailable", "the run needs something that a browser lacks, such as a PostgreSQL server"],
      ["edited", "you edited an input, so there is no verdict"],
    ] satisfies readonly (readonly [Verdict, string])[],
    browserNeedsScript:
      "The in-browser audit requires JavaScript. The commands below run the same checks without it.",
    tableTitle: (runs: number) => `The ${runs} runs behind this site`,
    lede: "Each run started in an empty directory with only its declared inputs, and had to reproduce the accepted output. Any difference would have blocked this deploy.",
    ledeNotRun:
      "Runs marked “not run” were not executed for this build, and show their accepted results. Every other run started in an empty directory with only its declared inputs, and had to reproduce the accepted output.",
    tableCaption: "Runs, in manifest order",
    outputs: "Outputs",
    checkTitle: "Audit from the command line",
    checkFiles:
      "The checksum list covers every output, every input and the manifest. Download the site and run this in its root directory:",
    checkStandalone:
      "You can also run the audit program yourself. It reports changed, missing and unexpected files, and lists what it did not check. It is a single file that needs only Node. Run it in the downloaded directory, or pass it the site’s URL:",
    checkRerun: (all: number) =>
      `Those checks show that the files match their digests. To confirm that the programs really produce them, run this command. It downloads this site’s programs, reruns all ${all} runs on the published inputs and compares every output. It needs Node 20.12 or newer, and no clone.`,
    checkRerunNeeds: ({ all, postgres, bubblewrap }: RerunCounts) =>
      `The last line should be “reran ${all} of ${all}”. PostgreSQL 15 or newer must be installed for ${postgres} of the runs, and Linux with bubblewrap for ${bubblewrap}. Without them, the audit lists the runs that it skipped and exits with code 2, unless you add --allow-partial.`,
    checkOne: "To rerun a single command, see the run’s own page.",
    checkSigned:
      "None of these checks identifies the publisher. The project’s workflow signs each deploy with Sigstore. Name the repository that you trust, and these commands reject any other signer. In a clone, npm run audit verifies every file. Alternatively, gh verifies execution.json, which lists the page digests, and audit.mjs checks every file against the digest of execution.json.",
    limitsTitle: "What a passing audit does not prove",
    limits: [
      "It shows that a program is reproducible, not that it is correct. Read the source and its tests.",
      "It covers the results of the runs. The prose around them is not computed, and a digest can’t detect a wrong sentence.",
      "The checksum list comes from the same server as the files. It proves consistency, not authorship.",
    ],
    limitsPerformance: "It does not cover time or memory, which are measured separately:",
    showRuns: "Show every run with its command and digests",
  },
};

const ja: typeof en = {
  blog: {
    description:
      "台帳を扱うソフトウェアについての記事です。どの主張にも、根拠となる実行結果を添えています。",
    lede: "台帳を扱うソフトウェアについての記事です。どの主張にも、根拠となる実行結果を添えています。",
  },
  demos: {
    description: "競合状態、ソルバー、台帳を、ブラウザーで試せます。",
    lede: "どのデモも、動かして試せます。手元で再実行するために必要なものもそろえています。",
  },
  notes: {
    description: "このプロジェクトの各部分の仕組みと、保証できないこと。",
    lede: "各部分がどう動き、何を検証し、何を保証できないかを説明します。",
  },
  audit: {
    browserTitle: "ブラウザーで検証する内容",
    browserFiles:
      "このページは2つのことを検証します。1つ目は、サーバーがビルドの結果をそのまま配信しているかどうかです。公開されているすべてのファイルをキャッシュを使わずに取得し、ダイジェストをマニフェストとチェックサムの一覧と比較します。比較するプログラムaudit.mjsは、ダウンロードできます。",
    browserRuns:
      "2つ目は、プログラムが同じ結果を出すかどうかです。ブラウザーで再実行できるものをすべて、公開されている入力から実行し、出力をマニフェストのダイジェストと比較します。外部には何も送信しません。",
    browserVerdicts: [
      ["good", "マニフェストとバイト単位で一致します"],
      ["bad", "一致しません。違う場所を示します"],
      ["unknown", "ファイルを取得できないか、実行が終わらないため、判定しません"],
      ["unavailable", "PostgreSQLサーバーなど、ブラウザーにないものが必要です"],
      ["edited", "読者が入力を変えたため、判定しません"],
    ],
    browserNeedsScript:
      "ブラウザーで検証するにはJavaScriptが必要です。下のコマンドでも同じ検証ができます。",
    tableTitle: (runs) => `このサイトの実行記録（${runs}件）`,
    lede: "どのプログラムも、指定された入力だけがある空のフォルダーで実行し、承認済みの内容とバイト単位で一致することを確認しました。1件でも一致しなければ、このサイトは更新されません。",
    ledeNotRun:
      "「未実行」のものはこのビルドでは実行しておらず、承認済みの結果を表示しています。それ以外は、指定された入力だけがある空のフォルダーで実行し、承認済みの内容と比較しました。",
    tableCaption: "実行の一覧（マニフェストの順）",
    outputs: "書いたもの",
    checkTitle: "このページを信用せずに検証する",
    checkFiles:
      "チェックサムの一覧には、すべての結果、入力、マニフェストが含まれます。サイトをダウンロードし、最上位のフォルダーで比較してください。",
    checkStandalone:
      "このページが使うプログラムは、自分でも実行できます。変更されたファイル、足りないファイル、余分なファイルを示し、検証しなかったものも一覧にします。ファイルは1つで、必要なのはNodeだけです。ダウンロードしたフォルダーに置くか、URLを渡してください。",
    checkRerun: (all) =>
      `ここまでで、ファイルが一覧と一致することがわかります。プログラムが本当にこの結果を出すかどうかは、次のコマンドで確かめられます。このサイトのプログラムをダウンロードし、公開されている入力で${all}件すべてを再実行して、出力をバイト単位で比べます。Node 20.12以降が必要です。クローンは要りません。`,
    checkRerunNeeds: ({ all, postgres, bubblewrap }) =>
      `すべて再実行できると、最後の行は「reran ${all} of ${all}」になります。${postgres}件にはPostgreSQL 15以降が、${bubblewrap}件にはLinuxとbubblewrapが必要です。これらがない場合、監査は再実行しなかったものを一覧にして、終了コード2で終わります。一部だけの再実行でよければ、--allow-partialを付けてください。`,
    checkOne:
      "コマンドを1つだけ実行することもできます。実行ごとのページに、フォルダーと結果が書いてあります。",
    checkSigned:
      "ここまででは、誰が公開したかはわかりません。デプロイには、プロジェクトのワークフローがSigstoreで署名します。信頼するリポジトリを指定すると、ほかの署名は拒否されます。クローンの中でnpm run auditを実行すると、すべてのファイルを検証します。代わりにghで、ページのダイジェストを含むexecution.jsonを検証することもできます。そのダイジェストをaudit.mjsに渡すと、すべてのファイルと照合します。",
    limitsTitle: "緑の表示では証明できないこと",
    limits: [
      "プログラムが同じバイト列をもう一度書いたことはわかります。プログラムが正しいかどうかは、コードとテストを読んで確かめてください。",
      "検証の対象は、表にある実行だけです。文章は人が書いたもので、文章の間違いはダイジェストでは見つかりません。",
      "チェックサムの一覧は、ファイルと同じサーバーにあります。両者がそろっていることはわかりますが、誰が作ったかはわかりません。",
    ],
    limitsPerformance: "時間とメモリは対象外です。計測結果は別のページにあります。",
    showRuns: "すべての実行を、コマンドとダイジェストとともに表示",
  },
};

/** The text of the pages that are not written in MDX. */
export const pageMessages = { en, ja };
