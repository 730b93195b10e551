import { evenly, type HomeMessages, receipts, yichus } from "../en/home.ts";

export const messages: HomeMessages = {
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
  raceHeadline: ["残り1枚のチケットを2人が買います。", "順番はあなたが決めます。"],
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
  exampleLink: "原因と対策",
  allRuns: "実行の一覧",
  allReproduced:
    "どの実行も、宣言した入力だけがある空のディレクトリで起動し、承認済みの内容とバイト単位で同じ結果になりました。1件でも違えば、ビルドは失敗します。",
  someNotRun:
    "このビルドで実行していないものは、承認済みの結果を表示しています。実行したものに、承認済みの結果との違いはありません。",
  someNotReproduced: "承認済みの結果と違う実行があります。詳しくは監査ページをご覧ください。",
  auditLink: "すべての実行とダイジェスト",
  verifyTitle: "数字を検証する方法",
  verify: [
    "点線の数字をクリックします。プログラムが出力した行が表示されます。",
    "再実行します。結果にはコマンドを添えています。多くはブラウザーでも実行できます。",
    "比較します。入力と出力をすべて公開しており、チェックサムの一覧もあります。",
  ],
};
