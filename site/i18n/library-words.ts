const en = {
  title: "The Bosatsu library",
  description: "The types and functions that each library package exports.",
  lede: "Any Bosatsu program can import these packages. The pages are generated from source comments by the command shown here.",
  ownPackages: "The same command documents your own packages:",
  types: "Types",
  values: "Values",
  packageDescription: (name: string) => `The types and functions exported by ${name}.`,
};

const ja: typeof en = {
  title: "Bosatsu の標準ライブラリー",
  description: "各パッケージが公開する型と関数、およびその説明です。",
  lede: "Bosatsu のプログラムは、次のパッケージをインポートできます。説明はパッケージのソースにあるコメントで、横のコマンドが読み取りました。コメントは英語です。",
  ownPackages: "自分のパッケージの説明も、同じコマンドで書き出せます。",
  types: "型",
  values: "値",
  packageDescription: (name) => `パッケージ ${name} が公開する型と関数、およびその説明です。`,
};

export const libraryMessages = { en, ja };
