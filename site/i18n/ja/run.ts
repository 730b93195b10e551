import type { RunMessages } from "../en/run.ts";

export const messages: RunMessages = {
  components: { audit: "このサイトをブラウザーで監査する" },
  indexDescription: "このサイトの結果の元になるすべてのコマンドを、分野別に掲載しています。",
  orNewer: (tool) => `${tool}以降`,
  emptyDatabase: "空のデータベース（PGHOSTとPGDATABASEで指定）",
  acceptedWith: (tool, version) => `${tool}（承認時は${version}）`,
  notRunCaption: "このビルドでは実行していません。表示は承認済みの結果です。",
  permission: "権限",
  childProcesses:
    "この実行はプロセスを起動できます。そのため、Nodeのパーミッションモデルは適用されません。",
  receipt: "レシート",
  run: "実行",
  command: "コマンド",
  verdict: "判定",
  exit: (code) => `終了コード ${code}`,
  directory: "ディレクトリ",
  rerunHelp:
    "Nodeとnpmがあれば、次の1行で再実行し、公開中の結果を再現できるかどうかを確かめられます。",
  rerunNeedsTools: (tools) => `${tools.join("、")}も必要です。`,
  rerunNeedsServer: "PostgreSQL 15以降も必要です。",
  rerunNeedsBubblewrap: "プロセスを起動します。bubblewrapが使える環境では、その中で実行します。",
  installProgram: (packages) =>
    `次のコマンドで、${packages.join("と")}を現在のディレクトリにインストールします。`,
  installFromRepository:
    "Git、Node、npmが必要です。リポジトリをクローンし、次の行を実行すると、プログラムを使えるようになります。",
  measureInRepository:
    "事前に計測した結果にはアーカイブがありません。リポジトリのクローンで実行できますが、値は一致しません。",
  rerunInRepository: "リポジトリのクローンで再実行できます。Git、Node、npmが必要です。",
  rerunNeedsUnpublished: (needs) =>
    `${needs.join("、")}は公開していないため、手元で用意してください。`,
  rerunExecutes: "再実行では、次のコマンドを実行します。",
  cloneRepository: "入力とソースはリポジトリにあります。",
  thenRunCommand:
    "プログラムと入力を用意したら、添えてあるディレクトリでコマンドを実行してください。",
  howToGet: (program) => `${program} の入手方法`,
  getSources: "ソースの入手方法",
  publishedOutput: "公開中の実行の出力：",
  runHere: "ここで実行する",
  needsScript:
    "ブラウザーで再実行するにはJavaScriptが必要です。コマンドを使えば、手元で実行できます。",
  lines: (first, last) => (first === last ? `${first} 行目` : `${first} 行目から ${last} 行目`),
  origins: {
    title: "数字の出どころ",
    lede: "このページの数字と、その数字が書かれている行です。",
    value: "は次の値です：",
    length: "は次の項目の数です：",
    operation: (id) => `バッチの${id}の行：`,
    declaration: (name) => `仕様の${name}の行：`,
    from: "入力：",
  },
  withoutRepository: "コマンド自体を実行するには、入力を同じ相対パスでダウンロードしてください。",
};
