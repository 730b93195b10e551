import type { HomeMessages } from "../en/home.ts";

export const messages: HomeMessages = {
  title: "お金、並行処理、PostgreSQL",
  description:
    "PostgreSQLの競合状態、追記専用の台帳、バッチの受理判定についての記事とデモです。「事前に計測」と示したものを除き、結果はデプロイのたびに再実行しています。",
  headline: "お金、並行処理、PostgreSQLの技術ブログ",
  tagline: "下線付きの数字をクリックすると、元になった実行を確認できます。",
  race: "AnaとBenが、残り1枚のチケットを同時に買おうとしています。SQL文の実行順序によっては、二重に売れてしまいます。",
  raceArticle: "二重販売が起こる理由と、3つの対策を読む",
  articlesTitle: "記事",
  programsTitle: "プログラム",
  programsIntro:
    "このサイトの結果は、次のプログラムが生成し、検査しています。どれも単独で使えます。",
  install: "インストール方法",
  programs: {
    receipts: "公開した数字の元のコマンドを再実行し、変わればビルドを失敗させます。",
    "yichus admit": "バッチのうち、どの順序でも安全な操作を、1回の書き込みでコミットします。",
    "yichus race":
      "実際のPostgreSQLで競合状態を見つけます。`--scan`（実験的機能）は、既存のAPIテストのリクエストを競合させます。",
    evenly: "割り勘の支出を、追記専用の複式簿記の台帳に記録します。",
  },
  quickStart: "使い始める",
  demosTitle: "ブラウザーで試す",
  demos: [
    {
      path: "audit",
      title: "このサイトを監査する",
      description:
        "公開ファイルをブラウザーで検査します。一部の結果は、その場でプログラムを動かして再現できます。",
    },
    {
      path: "demos/admission",
      title: "バッチを受理する",
      description: "振替、ルール、ハンドラーを編集して、どの振替が見送られるかを確かめてください。",
    },
    {
      path: "demos/ledger-live",
      title: "台帳を壊す",
      description:
        "このタブでPostgreSQLが動きます。所有者として履歴を書き換え、検証で何が見つかるかを確かめてください。",
    },
    {
      path: "demos/interleavings",
      title: "競合状態を1ステップずつ見る",
      description: "モデル検査ですべての実行順序を調べ、失敗する最短の順序を示します。",
    },
  ],
};
