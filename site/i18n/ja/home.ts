import type { HomeMessages } from "../en/home.ts";

export const messages: HomeMessages = {
  title: "PostgreSQLの競合テスト、複式簿記の台帳、再現できるドキュメント",
  description:
    "yichus、evenly、receiptsのドキュメントとデモです。このサイトの結果はすべてビルド時に計算しており、読者も再実行できます。",
  intro: "3つのプログラムと、再実行できる結果。",
  programs: {
    yichus: "PostgreSQLの競合状態を見つけ、安全な書き込みをまとめてコミットします。",
    evenly: "割り勘の支出を、追記専用の複式簿記の台帳に記録します。",
    receipts: "公開した数字の元のコマンドを再実行し、変われば失敗します。",
  },
  quickStart: "使い始める",
  raceHeadline: ["残り1枚のチケットを2人が買います。", "順番はあなたが決めます。"],
  moreRaces: "ほかの競合状態も試す。どの分離レベルでも防げないものもあります",
  features: {
    ledger: {
      path: "blog/the-append-only-ledger",
      title: "改ざんを見抜く台帳",
      description:
        "どの仕訳も合計はゼロで、誤りは上書きせずに逆仕訳で直します。改ざんを試して、防御の仕組みを1つずつ確かめてください。",
      caption: "データベースで負担額を1つ書き換えると、検証が検出します。",
    },
    admission: {
      path: "demos/admission",
      title: "ロックのいらない振替",
      description:
        "どの順序でも限度内に収まるバッチは、1回の書き込みでコミットできます。金額を変えて、どの振替が見送られるかを確かめてください。",
      caption: "帯は、受理した振替で残高が取りうる範囲です。破線は見送った振替です。",
    },
  },
  ownCode: {
    title: "自分のコードで試す",
    text: "yichusは、トランザクションを実際のPostgreSQLですべての実行順序（インターリービング）で実行し、失敗する順序を表示します。SQLで書くことも、テストから自分の関数を呼ぶこともできます。NodeとPostgreSQL 15以降が必要です。",
    remoteFlag:
      "root権限は不要です。npm 12以降では、URLからパッケージを取得するのに`--allow-remote=root`が必要です。このrootは、指定したパッケージだけを許可し、その依存先は許可しないという意味です。",
    quickStart: "競合テストのクイックスタート",
    install: "インストール",
  },
  demosTitle: "ブラウザーで試す",
  demos: [
    {
      path: "demos/ledger-live",
      title: "台帳を壊す",
      description:
        "このタブでPostgreSQLが動きます。所有者として履歴を書き換え、検証で何が見つかるかを確かめてください。",
    },
    {
      path: "demos/anomalies",
      title: "分離レベルを比べる",
      description: "PostgreSQLの各分離レベルで、どの異常が起こるかがわかります。",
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
    "どの実行も、宣言した入力だけがある空のディレクトリで起動し、承認済みの出力をバイト単位で再現しました。1件でも違えば、ビルドは失敗します。",
  someNotRun:
    "このビルドで実行していないものは、承認済みの結果を表示しています。実行したものに、承認済みの結果との違いはありません。",
  someNotReproduced: "再現しなかった実行があります。詳しくは監査ページをご覧ください。",
  auditLink: "すべての実行とダイジェスト",
  verifyTitle: "数字を検証する方法",
  verify: [
    "点線の数字をクリックします。プログラムが出力した行が表示されます。",
    "再実行します。結果にはコマンドを添えています。多くはブラウザーでも実行できます。",
    "比較します。入力と出力をすべて公開しており、チェックサムの一覧もあります。",
  ],
};
