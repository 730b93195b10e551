import type { LibraryMessages } from "../en/library.ts";

export const messages: LibraryMessages = {
  title: "Bosatsuの標準ライブラリ",
  description: "各パッケージが公開する型と関数、およびその説明です。",
  lede: "Bosatsuのプログラムは、次のパッケージをインポートできます。説明はパッケージのソースにあるコメントで、横のコマンドが読み取りました。コメントは英語です。",
  ownPackages: "自分のパッケージの説明も、同じコマンドで書き出せます。",
  types: "型",
  values: "値",
  packageDescription: (name) => `パッケージ${name}が公開する型と関数、およびその説明です。`,
};
