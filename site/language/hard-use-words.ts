const en = {
  title: "Hard use",
  lede: "We damage texts, kill servers and plant faults in the programs. Each table counts what was tried, and what went wrong.",
  notAudited:
    "The command below each table wrote it. Chance and clocks take part, so the tables are checked in and not audited.",
  file: "The counts as a file",
  fuzz: {
    title: "Damaged texts",
    text: "Each reader gets texts of its own kind with some characters, lines and values changed. It has to give a whole result, or one clear error and no result. A crash, a hang or half a result counts as failed.",
    columns: ["Reader", "read whole", "refused", "failed"],
  },
  faults: {
    title: "Faults of machines",
    text: "Generated groups record, correct and settle expenses while the server, a client, a connection, the disk or the clock fails. Afterwards no event may be lost or counted twice. The verifier must find nothing, and a rebuild must change nothing.",
    columns: [
      "Fault",
      "groups",
      "events",
      "it struck",
      "lost",
      "doubled",
      "verify found",
      "rebuild changed",
    ],
    names: {
      stop: "the client stops between two statements",
      memory: "the same on PGlite",
      disconnect: "the server ends a connection",
      line: "the line breaks, the answer is lost",
      client: "kill -9 of the client",
      server: "kill -9 of the server",
      disk: "the disk is full",
      clock: "the clock jumps",
      post: "events come twice and in any order",
    } as Readonly<Record<string, string>>,
  },
  mutation: {
    title: "Faults in the programs",
    text: "A tool breaks the most important parts in every small way, one at a time: it turns a comparison round, leaves out a line, or changes a constant by one. A test must fail each time. The repository lists each fault that survived, with the reason why no test can notice it.",
    columns: ["Kernel", "faults", "a test failed", "a loop without end", "survived"],
    names: {
      money: "money",
      postings: "postings",
      verify: "verify",
      escrow: "escrow",
      search: "search",
      certificate: "certificate",
      manifest: "comparison of the manifest",
    } as Readonly<Record<string, string>>,
  },
  readers: {} as Readonly<Record<string, string>>,
};

export type HardUseWords = typeof en;

const ja: HardUseWords = {
  title: "過酷な条件での試験",
  lede: "テキストを壊し、サーバーを強制終了し、プログラムにバグを埋め込みます。各テーブルは、試した回数と失敗した回数です。",
  notAudited:
    "各テーブルは、その下のコマンドが書き出したものです。乱数と時刻に左右されるため、リポジトリに保存したものを表示しており、監査の対象ではありません。",
  file: "集計ファイル",
  fuzz: {
    title: "壊れたテキスト",
    text: "外部のテキストを読む処理のそれぞれに、文字や行や値の一部を変えたテキストを渡します。完全な結果か、明確なエラー1つのどちらかを返さなければなりません。異常終了、無応答、途中までの結果は失敗と数えます。",
    columns: ["読み取る処理", "最後まで読んだ", "エラーを返した", "失敗"],
  },
  faults: {
    title: "マシンの故障",
    text: "生成したグループが支出を記録し、訂正し、精算する間に、サーバー、クライアント、接続、ディスク、時計のどれかが故障します。終わったときにイベントが失われたり、二重に数えられたりしてはいけません。検証は何も検出せず、再構築は何も変えないはずです。",
    columns: ["故障", "グループ", "イベント", "発生", "消失", "重複", "検証で発見", "再構築で変化"],
    names: {
      stop: "クライアントがSQL文の間で止まる",
      memory: "同じことを PGlite で",
      disconnect: "サーバーが接続を切る",
      line: "接続が切れ、応答が失われる",
      client: "クライアントへの kill -9",
      server: "サーバーへの kill -9",
      disk: "ディスクが満杯",
      clock: "時計が飛ぶ",
      post: "イベントが2回、順不同で届く",
    },
  },
  mutation: {
    title: "プログラムのバグ",
    text: "重要な部分を1か所ずつ機械的に壊します。比較を逆にする、行を消す、定数を1つずらす、といった変更です。そのたびに、どれかのテストが失敗しなければなりません。検出されなかった変更は、検出できない理由とともにリポジトリに載せています。",
    columns: ["対象", "埋め込んだバグ", "テストが失敗", "無限ループ", "検出されず"],
    names: {
      money: "金額",
      postings: "明細",
      verify: "検証",
      escrow: "エスクロー",
      search: "探索",
      certificate: "証明書",
      manifest: "マニフェストの比較",
    },
  },
  readers: {
    parser: "構文解析",
    "type checker": "型検査",
    "type checker, several packages": "型検査（複数のパッケージ）",
    "batch decoder": "バッチの読み取り",
    "admission of a batch": "バッチの受理",
    "certificate checker": "証明書の検査",
    "deferred operations": "見送った操作",
    "interleaving scenario": "インターリービングのシナリオ",
    schedule: "実行順序",
    "events decoder": "イベントの読み取り",
    "Splitwise import": "Splitwise からの取り込み",
    "manifest decoder": "マニフェストの読み取り",
    "audit of a damaged copy": "壊れた複製の監査",
    "fragment of the workbench": "受理デモのURL",
    "fragment of a schedule": "実行順序のURL",
  },
};

export const hardUseWords = { en, ja };
