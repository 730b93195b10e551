const en = {
  title: "The library of Bosatsu",
  description:
    "What each package of the library exports: its types, its functions, and what they do.",
  lede: "Every program in Bosatsu can import these packages. Each page shows what the comments in the package say; the command beside this reads them.",
  yours: "For packages of your own, the same command writes such a page:",
  types: "Types",
  values: "Values",
  describes: (name: string) =>
    `What the package ${name} exports: types, functions and what they do.`,
};

const ja: typeof en = {
  title: "Bosatsu の標準ライブラリー",
  description: "各パッケージが公開する型と関数、およびその説明です。",
  lede: "Bosatsu のプログラムは、次のパッケージをインポートできます。説明はパッケージのソースにあるコメントで、横のコマンドが読み取りました。コメントは英語です。",
  yours: "自分のパッケージの説明も、同じコマンドで書き出せます。",
  types: "型",
  values: "値",
  describes: (name) => `パッケージ ${name} が公開する型と関数、およびその説明です。`,
};

export const libraryWords = { en, ja };
