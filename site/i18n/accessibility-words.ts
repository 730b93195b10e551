const en = {
  title: "Accessibility",
  description:
    "How this site works by keyboard, by ear and without JavaScript, how we check it, and what we do not check.",
  lede: "You can read this site by ear, by keyboard, at any size and without JavaScript.",
  doneTitle: "What works",
  done: [
    "You can read every result, source and picture without JavaScript. Only running programs needs it.",
    "Everything works by keyboard, in the order of the page. Screen readers announce what a program answers.",
    "Each verdict has a word and a shape, not only a colour.",
    "Each picture has a description, and a table with the same facts.",
    "Text wraps down to a width of 320 pixels, and at twice the size. Only code and tables scroll sideways.",
    "Light and dark colours follow your system, and you can switch them. Nothing moves if you prefer reduced motion.",
    "Each page, and each part in another language, says which language it is in.",
  ],
  checkedTitle: "How it is checked",
  checked:
    "Before each publication, axe reads one page of each kind, in both languages and colour schemes. A single violation stops the publication. This is its report:",
  file: "The report as a file",
  absent: "No report was published with this build.",
  needsScript: "The summary needs JavaScript. The report is a file:",
  summary: (pages: string, passes: string, violations: string, version: string) =>
    `axe ${version} read ${pages} pages: ${passes} rules kept, ${violations} broken.`,
  undecided: "For a person to decide:",
  weightTitle: "How much a page loads",
  weight:
    "Light pages load on a slow network and an old phone. The table shows what one page of each kind loads at first, in compressed kilobytes. If a page is too heavy, the build stops.",
  weightTable: {
    caption: "One page of each kind",
    page: "Page",
    reading: "HTML and CSS",
    scripts: "JavaScript",
    fonts: "Fonts",
    requests: "Requests",
    budget: "at most",
    part: "Part",
    parts: "Only when you ask for it",
    partNames: {
      solver: "the solver, to run something here",
      "language for the editor": "the language, for the editor",
      editor: "the editor",
      "names in the editor": "the editor, to complete and rename",
      race: "a race, to say who goes next",
      database: "PostgreSQL, with a ready cluster",
    },
  },
  weightAbsent: "The table could not be fetched. It is a file:",
  limitsTitle: "What we have not checked",
  limits: [
    "A tool finds only some faults. Nobody who depends on a screen reader has tried this site yet.",
    "axe reads the pages in Chromium only.",
    "Source code is hard to follow by ear. Each excerpt is also a plain file.",
  ],
};

const ja: typeof en = {
  title: "アクセシビリティ",
  description: "キーボード、読み上げ、JavaScriptなしでの利用への対応と、検証の方法。",
  lede: "このサイトは、読み上げでも、キーボードでも、どの文字サイズでも、JavaScriptなしでも読めます。",
  doneTitle: "対応していること",
  done: [
    "結果、ソース、図は、すべてJavaScriptなしで読めます。JavaScriptが必要なのは、プログラムの実行だけです。",
    "すべての操作を、ページの順にキーボードで行えます。プログラムの結果は読み上げられます。",
    "判定は、色だけでなく、言葉と形でも示します。",
    "図には説明があり、同じ内容の表もあります。",
    "幅320ピクセルでも、2倍の文字サイズでも、文章は折り返します。横にスクロールするのは、コードと表だけです。",
    "配色はシステムの設定に従い、切り替えもできます。動きを減らす設定では、何も動きません。",
    "ページと、ほかの言語の部分には、言語を指定しています。",
  ],
  checkedTitle: "検証の方法",
  checked:
    "公開する前に、各種類のページを1つずつ、両方の言語と配色でaxeが検査します。違反が1つでもあれば公開しません。次が検査の結果です。",
  file: "報告のファイル",
  absent: "このビルドには報告が付いていません。",
  needsScript: "要約の表示にはJavaScriptが必要です。報告のファイルはこちらです。",
  summary: (pages, passes, violations, version) =>
    `axe ${version} が ${pages} ページを読み、守られていた規則は ${passes} 件、破られていた規則は ${violations} 件でした。`,
  undecided: "人が判断するもの：",
  weightTitle: "ページの読み込み量",
  weight:
    "軽いページは、遅い回線や古いスマートフォンでも読み込めます。各種類のページが最初に読み込む量を、圧縮後のキロバイトで示します。上限を超えると、ビルドは止まります。",
  weightTable: {
    caption: "各種類のページを一つずつ",
    page: "ページ",
    reading: "HTML と CSS",
    scripts: "JavaScript",
    fonts: "フォント",
    requests: "通信の回数",
    budget: "上限",
    part: "部品",
    parts: "求められたときだけ",
    partNames: {
      solver: "ソルバー。ここで何かを実行するとき",
      "language for the editor": "言語の処理系。エディターのため",
      editor: "エディター",
      "names in the editor": "エディターの補完と名前の変更",
      race: "競合状態のデモ。順番を選ぶとき",
      database: "PostgreSQL と、用意済みのクラスター",
    },
  },
  weightAbsent: "表を取得できませんでした。ファイルはこちらです。",
  limitsTitle: "検証していないこと",
  limits: [
    "ツールで見つかる問題は一部です。スクリーンリーダーを日常的に使う人には、まだ試してもらっていません。",
    "axeでの検査は、Chromiumだけで行っています。",
    "ソースコードは、読み上げでは理解しにくいものです。抜粋は、テキストファイルでも入手できます。",
  ],
};

export const accessibilityWords = { en, ja };
