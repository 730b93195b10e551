import type { Verdict } from "@receipts/formats/engine/manifest.ts";

const en = {
  home: {
    description:
      "Two people buy the last ticket, and most orders sell it twice. Programs found every number on this site, and you can run them again.",
    race: ["Two people buy the last ticket.", "You choose who goes next."],
    moreRaces: "More races, and one that no isolation level prevents",
    heading: "Programs wrote the numbers, and you can run them again",
    lede: "This is an engineering notebook about software that handles money. Each result comes with the command that computed it. You can run the commands yourself, most of them in this tab.",
    doors: [
      {
        path: "demos/ledger-live",
        title: "Break a ledger",
        says: "PostgreSQL runs in this tab. Rewrite its history as the owner, and see what the verifier finds.",
      },
      {
        path: "demos/admission",
        title: "Move an amount",
        says: "See which transfers need no lock, and what keeps each of the others waiting.",
      },
      {
        path: "demos/interleavings",
        title: "Step through a race",
        says: "A checker tries every order of two transactions, and shows the shortest one that fails.",
      },
      {
        path: "audit",
        title: "Check all of it",
        says: "Your browser fetches every file, repeats the runs and compares the bytes.",
      },
    ],
    exampleTitle: "An event is lost, and nothing is logged",
    example: [
      "Two processes write events into a table, and a relay reads them in the order of their ids. They can take turns in ",
      " orders. In ",
      " of them an event is lost, without an error or a line in a log. This is the shortest one, and PostgreSQL did the same.",
    ],
    examplePicture:
      "The first process takes the lower id and is interrupted. The second one finishes, and the relay delivers its event. Then the first event appears (red frame). Its id is lower than the relay’s last one, so the relay never reads it. A green dot says that PostgreSQL held the same after this step.",
    exampleMore: "Why it happens, and how to fix it",
    allRuns: "All of them by name",
    allGood:
      "Each program started in an empty folder, read only its listed inputs, and wrote the bytes that were accepted in review. If one had not, this page would not exist.",
    notAllGood: "Some runs did not give the accepted result. The audit page says which, and where.",
    toAudit: "All runs, with digests",
    doubtTitle: "How to doubt a number",
    doubts: [
      "Press it. A number with a dotted line shows the line that the program printed.",
      "Repeat it. Each result has its command, ready to paste. Your browser can repeat most of them.",
      "Compare it. This site publishes all inputs, outputs and digests, and one list of checksums covers them.",
    ],
  },
  blog: {
    description:
      "Three articles about software that keeps accounts. Each claim comes with the run that proves it.",
    lede: "Articles about software that keeps accounts. Each claim comes with the run that proves it.",
  },
  demos: {
    description: "Race conditions, a solver and a ledger to try in your browser.",
    lede: "Each demo has something to move, and everything you need to run it again.",
  },
  notes: {
    description: "How the parts of this project work, and what they cannot promise.",
    lede: "How each part works, what it checks, and what it cannot promise.",
  },
  search: {
    description: "Find a page of this site by what it says.",
    label: "What are you looking for?",
    needsScript: "Searching needs JavaScript. Without it, here is everything there is.",
    none: "No page has these words.",
    some: "Found: #",
    most: "These are the best #. Add a word to find fewer.",
    broken: "The index could not be fetched. Try again in a moment.",
    results: "Results",
    everything: "Everything on this site",
  },
  audit: {
    hereTitle: "What the check does in your browser",
    hereFiles:
      "This page answers two questions. Does the server give out what the build made? The page fetches every published file past the caches, and compares its digest with the manifest and the checksum list. The program audit.mjs does that, and you can download it.",
    hereRuns:
      "Does the program give this result? The page repeats each run that a browser can repeat over the published inputs, and compares what it writes with the digest in the manifest. Nothing leaves your machine.",
    hereVerdicts: [
      ["good", "the bytes match the manifest"],
      ["bad", "the bytes differ, and the page says where"],
      ["unknown", "a file did not arrive or a run gave no answer, so the page claims nothing"],
      [
        "unavailable",
        "this run needs something that a browser does not have, such as a PostgreSQL server",
      ],
      ["edited", "you changed an input, so the page claims nothing"],
    ] satisfies readonly (readonly [Verdict, string])[],
    hereNeedsScript:
      "This page needs JavaScript to check everything in your browser. The commands below do the same without it.",
    tableTitle: (runs: number) => `${runs} programs ran when this site was built`,
    lede: "Each started in an empty folder with only its listed inputs, and had to write the accepted bytes. If one had not, you would be reading the site from before.",
    tableCaption: "Runs, in the order of the manifest",
    wrote: "Wrote",
    checkTitle: "Check it without trusting this page",
    checkFiles:
      "The checksum list names every result, every input and the manifest. Download the site, and compare in its top folder:",
    checkAlone:
      "This page uses a program that you can run yourself. It names every file that was changed, is missing or does not belong, and lists what it did not check. It is one file that needs only Node. Put it into the downloaded folder, or give it the address:",
    checkRerun:
      "Now you know that the files match the list. To see that the programs really write these files, clone the repository and run them. The audit runs every command with the inputs that this site publishes, and the build with those of the repository. Both compare each byte with the accepted digest.",
    checkOne:
      "You can also run a single command. Each run has a page that names its folder and result.",
    checkSigned:
      "None of this says who published the site. The project’s workflow signs each deploy through Sigstore. Name the repository that you trust, and these commands refuse any other signature. The first verifies every file. The second verifies execution.json, which holds the digests of the pages. Give the digest of execution.json to the third, and it checks every file against it.",
    provesTitle: "What a green mark does not prove",
    proves: [
      "A program wrote the same bytes again. The program can still be wrong: read it, and its tests.",
      "The check covers the runs in the table. People wrote the sentences, and no digest finds a wrong sentence.",
      "The checksum list comes from the same server as the files. It shows that they belong together, not who made them.",
    ],
    provesNoSpeed: "It does not cover time and memory. They are measured on a page of their own:",
  },
};

const ja: typeof en = {
  home: {
    description:
      "残り1枚のチケットを2人が買うと、ほとんどの実行順序で二重に売れます。このサイトの数字はプログラムの実行結果で、読者も再実行できます。",
    race: ["残り1枚のチケットを2人が買います。", "順番はあなたが決めます。"],
    moreRaces: "ほかの競合状態も試す。どの分離レベルでも防げないものもあります",
    heading: "数字はプログラムの実行結果で、再実行できます",
    lede: "お金を扱うソフトウェアについての技術ノートです。どの結果にも、計算したコマンドを添えています。コマンドは自分でも実行でき、多くはこのタブで動きます。",
    doors: [
      {
        path: "demos/ledger-live",
        title: "台帳を壊す",
        says: "このタブでPostgreSQLが動きます。所有者として履歴を書き換え、検証で何が見つかるかを確かめてください。",
      },
      {
        path: "demos/admission",
        title: "金額を変える",
        says: "どの振替にロックが不要で、ほかの振替がなぜ待つのかがわかります。",
      },
      {
        path: "demos/interleavings",
        title: "競合状態を1ステップずつ見る",
        says: "チェッカーが2つのトランザクションの実行順序をすべて調べ、失敗する最短の順序を示します。",
      },
      {
        path: "audit",
        title: "すべて検証する",
        says: "ブラウザーがすべてのファイルを取得し、プログラムを再実行して、結果をバイト単位で比べます。",
      },
    ],
    exampleTitle: "イベントが失われても、ログには何も残りません",
    example: [
      "2つのプロセスがイベントをテーブルに書き、リレーがIDの順に読みます。実行順序（インターリービング）は",
      "通りあり、そのうち",
      "通りでイベントが失われます。エラーは出ず、ログにも残りません。次の図は最短の順序で、PostgreSQLでも同じ結果になりました。",
    ],
    examplePicture:
      "1人目が小さいIDを取り、割り込まれます。2人目が先に終わり、リレーがそのイベントを配信します。その後、1人目のイベントが現れます（赤い枠）。IDがリレーの最後に読んだIDより小さいため、配信されません。緑の点は、そのステップの後にPostgreSQLの内容もモデルと同じだったことを示します。",
    exampleMore: "原因と対策",
    allRuns: "実行の一覧",
    allGood:
      "どのプログラムも空のフォルダーで起動し、一覧にある入力だけを読み、承認済みの内容とバイト単位で同じ結果を書きました。1件でも違えば、このページは公開されません。",
    notAllGood: "承認済みの結果と違う実行があります。詳しくは監査ページをご覧ください。",
    toAudit: "すべての実行とダイジェスト",
    doubtTitle: "数字を疑う方法",
    doubts: [
      "点線の数字を押します。プログラムが出力した行が表示されます。",
      "再実行します。結果にはコマンドを添えています。多くはブラウザーでも実行できます。",
      "比べます。入力、出力、ダイジェストをすべて公開しており、チェックサムの一覧もあります。",
    ],
  },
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
  search: {
    description: "このサイトのページを検索します。",
    label: "検索する語",
    needsScript: "検索にはJavaScriptが必要です。すべてのページの一覧は次のとおりです。",
    none: "一致するページはありません。",
    some: "#件見つかりました",
    most: "上位#件を表示しています。語を追加すると絞り込めます。",
    broken: "索引を取得できませんでした。少し待って、もう一度試してください。",
    results: "検索結果",
    everything: "このサイトにあるもの",
  },
  audit: {
    hereTitle: "ブラウザーで検証する内容",
    hereFiles:
      "このページは2つのことを検証します。1つ目は、サーバーがビルドの結果をそのまま配信しているかどうかです。公開されているすべてのファイルをキャッシュを使わずに取得し、ダイジェストをマニフェストとチェックサムの一覧と比較します。比較するプログラムaudit.mjsは、ダウンロードできます。",
    hereRuns:
      "2つ目は、プログラムが同じ結果を出すかどうかです。ブラウザーで再実行できるものをすべて、公開されている入力から実行し、出力をマニフェストのダイジェストと比較します。外部には何も送信しません。",
    hereVerdicts: [
      ["good", "マニフェストとバイト単位で一致します"],
      ["bad", "一致しません。違う場所を示します"],
      ["unknown", "ファイルを取得できないか、実行が終わらないため、判定しません"],
      ["unavailable", "PostgreSQLサーバーなど、ブラウザーにないものが必要です"],
      ["edited", "読者が入力を変えたため、判定しません"],
    ],
    hereNeedsScript:
      "ブラウザーで検証するにはJavaScriptが必要です。下のコマンドでも同じ検証ができます。",
    tableTitle: (runs) => `サイトのビルド時に、${runs}件のプログラムを実行しました`,
    lede: "どのプログラムも、指定された入力だけがある空のフォルダーで実行し、承認済みの内容とバイト単位で一致することを確認しました。1件でも一致しなければ、このサイトは更新されません。",
    tableCaption: "実行の一覧（マニフェストの順）",
    wrote: "書いたもの",
    checkTitle: "このページを信用せずに検証する",
    checkFiles:
      "チェックサムの一覧には、すべての結果、入力、マニフェストが含まれます。サイトをダウンロードし、最上位のフォルダーで比較してください。",
    checkAlone:
      "このページが使うプログラムは、自分でも実行できます。変更されたファイル、足りないファイル、余分なファイルを示し、検証しなかったものも一覧にします。ファイルは1つで、必要なのはNodeだけです。ダウンロードしたフォルダーに置くか、URLを渡してください。",
    checkRerun:
      "ここまでで、ファイルが一覧と一致することがわかります。プログラムが本当にこの結果を出すかどうかは、リポジトリをクローンして実行すれば確かめられます。監査はこのサイトが公開している入力を、ビルドはリポジトリの入力を使います。どちらも、結果を承認済みのダイジェストとバイト単位で比べます。",
    checkOne:
      "コマンドを1つだけ実行することもできます。実行ごとのページに、フォルダーと結果が書いてあります。",
    checkSigned:
      "ここまででは、誰が公開したかはわかりません。デプロイには、プロジェクトのワークフローがSigstoreで署名します。信頼するリポジトリを指定すると、ほかの署名は拒否されます。1つ目のコマンドは、すべてのファイルを検証します。2つ目は、ページのダイジェストを含むexecution.jsonを検証します。そのダイジェストを3つ目に渡すと、すべてのファイルと照合します。",
    provesTitle: "緑の表示では証明できないこと",
    proves: [
      "プログラムが同じバイト列をもう一度書いたことはわかります。プログラムが正しいかどうかは、コードとテストを読んで確かめてください。",
      "検証の対象は、表にある実行だけです。文章は人が書いたもので、文章の間違いはダイジェストでは見つかりません。",
      "チェックサムの一覧は、ファイルと同じサーバーにあります。両者がそろっていることはわかりますが、誰が作ったかはわかりません。",
    ],
    provesNoSpeed: "時間とメモリは対象外です。計測結果は別のページにあります。",
  },
};

/** The text of the pages that are not written in MDX. */
export const pageWords = { en, ja };
