import type { HomeMessages } from "../en/home.ts";

export const messages: HomeMessages = {
  title: "結果をデプロイのたびに再実行する技術ブログ",
  description:
    "バッチの受理判定、追記専用の台帳、競合状態についての記事とデモです。記録値と明示したものを除き、結果をデプロイのたびに再実行しており、読者も監査できます。",
  headline: "結果を、デプロイのたびに再実行する技術ブログ",
  lede: "記事とデモの結果はプログラムが出力したもので、その手順は`deploy-manifest.json`に記載しています。結果が変わると、ビルドは失敗します。計測時間は再実行しない記録値です。公開した内容は、誰でも監査できます。",
  example: [
    "たとえば、どの順序で実行しても残高が不足しない銀行振替",
    "件を、同時に届いた",
    "件の中からプログラムが見つけます。数字をクリックすると、プログラムの出力が表示されます。コマンドと入力は、下のレシートを開くと確認できます。",
  ],
  features: {
    admission: {
      path: "blog/admission-without-locks",
      title: "ロックのいらない振替",
      description:
        "どの順序でも口座の限度内に収まる振替は、1回の書き込みでまとめてコミットできます。ソルバーがその振替を見つけ、残りを見送ります。",
      caption: "帯は、受理した振替で残高が取りうる範囲です。破線は見送った振替です。",
    },
    ledger: {
      path: "blog/the-append-only-ledger",
      title: "残高を全部消しても、何も失われません",
      description:
        "残高は追記専用の履歴の合計にすぎないため、捨てても再構築できます。守るべきものは履歴です。その改ざんも試せます。",
    },
  },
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
        "ブラウザーがすべてのファイルを取得し、プログラムを再実行して、結果をバイト単位で比べます。",
    },
    {
      path: "demos/admission",
      title: "バッチを受理する",
      description: "振替、規則、ハンドラーを編集して、どの振替が見送られるかを確かめてください。",
    },
    {
      path: "demos/ledger-live",
      title: "台帳を壊す",
      description:
        "このタブでPostgreSQLが動きます。所有者として履歴を書き換え、検証で何が見つかるかを確かめてください。",
    },
    {
      path: "blog/why-the-watermark",
      title: "アウトボックスのイベントを失う",
      description: "リレーがイベントを取りこぼす仕組みと、定番の対策では足りない理由がわかります。",
    },
    {
      path: "demos/races",
      title: "最後のチケットを二重に売る",
      description: "次に実行するSQL文を選び、各分離レベルでどの競合が起こるかを確かめてください。",
    },
    {
      path: "demos/interleavings",
      title: "競合状態を1ステップずつ見る",
      description: "モデル検査ですべての実行順序を調べ、失敗する最短の順序を示します。",
    },
  ],
};
