import type { BenchmarkMessages } from "../en/benchmark.ts";

export const messages: BenchmarkMessages = {
  title: "ベンチマーク",
  description: "ソルバー、台帳、このサイトの速度を、ほかのツールと比べます。",
  lede: "各プログラムの速度を、同じ処理をするほかの方法と比べます。遅い場合も示します。",
  recorded: "記録値",
  recordedNote:
    "過去のコミットで計測した結果です。デプロイでは再実行しないため、内容は私たちの申告です。",
  notAudited:
    "サイトのビルドより前に計測した結果です。時間は毎回変わるため、監査の対象ではありません。",
  auditLink: "監査の対象は、監査ページにあります",
  downloadResults: "計測結果のファイル",
  downloadNote:
    "このページのすべての結果を含みます。ファイルの計測日、マシン、コミットは、PostgreSQLでの受理判定の結果には当てはまりません。",
  recordedRunFacts:
    "「履歴付きのJSONルール」を振替ごとのSQL文と比べた結果は、記事のグラフと同じものです。同じ方法で別に計測し、次の実行として記録しました：",
  postgresFacts: "`yichus/postgres`の残りの結果：",
  otherFacts: "そのほかの結果：",
  facts: {
    measuredOn: "計測日",
    machine: "マシン",
    machineText: (processor, processors, gigabytes) =>
      `${processor}、プロセッサー ${processors} 個、${gigabytes} GB`,
    system: "システム",
    programs: "Node と PostgreSQL",
    noServer: "PostgreSQL なし",
    load: "負荷",
    loadText: (before, after) =>
      `計測前 ${before}、計測後 ${after}（実行を待つプロセスの1分間の平均）`,
    commit: "コミット",
    commitWithChanges: (sha) =>
      `${sha}（未コミットの変更、または以前のコミットでの結果を含みます）`,
  },
  admissionChart: {
    intro:
      "`yichus/postgres`は、振替をバッチでコミットします。グラフは、振替ごとに手で調整したSQL文を1つ実行する場合との比較です。すべての振替が成功し、履歴の行を追加するだけの、バッチに向いた負荷で測りました。より厳しい負荷は、その下の棒グラフに示します。",
    title:
      "`yichus/postgres`のスループット。横軸は、送信済みで、まだコミットされていない振替の件数です。",
    along: "同時に処理する振替の件数",
    lines: {
      "history-hot": "ホット口座：振替の90%が集中",
      "history-uniform": "一様な口座：振替が均等に分散",
    },
  },
  admissionBars: {
    intro:
      "同時に届く振替が少ない場合、振替の一部がデータベースのエラーで失敗する場合、行がロックされたままの場合は、通常のSQLのほうが高速です。棒グラフには、それと比べて最も悪かったスループットとレイテンシ、手書きのバッチ処理と比べて最も悪かったスループットを含めています。",
    caveats: [
      "見送り、失敗、行のロックがある負荷では、口座は一様です。そのスループットには、拒否を含むすべての応答を数えます。",
      "共有の限度は、家族の口座の残高など、ほかの行を読み取る限度です。その基準のSQLは、安全のために必要なロックの一部を取らないため、並行する振替が限度を破ることがあります。",
      "手書きのバッチ処理は、呼び出し元が1つだけで、IDしか保存せず、1件が失敗すると全体が失敗します。",
      "1つのadmitterが使うPostgreSQLのサーバープロセスは1つですが、個別のSQL文はすべてのコアを使えます。そのため、更新が集中する行がなければ、計測したマシンよりコアの多いサーバーでは通常のSQLが有利になります。",
    ],
  },
  models: "SPIN に渡すモデル（Promela）：",
  rounds: (count) => `${count} 回計測`,
  methodTitle: "読み方",
  methodDetails: "計測の回数、比、マシン",
  method: [
    "基準と同時に計測するので、マシンが遅いときは両方が遅くなります。複数回の場合は中央値で、比の下の範囲は第1四分位数から第3四分位数までです。1回だけの計測には範囲がありません。",
    "比は計測の回ごとに求めるため、中央値どうしの比とは異なることがあります。「2倍速い」はスループットが2倍、または時間が半分という意味で、「2倍遅い」はその逆です。",
    "1つのスレッドの処理はCPU時間で、複数のプロセスの処理は経過時間で測っています。",
  ],
  rerunTitle: "自分で測る",
  rerunHelp:
    "クローンしたリポジトリで、次のコマンドを実行します。その間は、ほかの処理を実行しないでください。`--compare`を付けると、遅くなった項目を示して失敗で終わります。",
  contributorsNote:
    "各基準の設定と、ファジング、障害注入、ミューテーションテストの結果は、次のページにあります：",
  contributorsLink: "ベンチマークの測定方法",
  columns: {
    figure: "項目",
    measured: "計測値",
    reference: "基準",
    ratio: "比",
  },
  baselinePrefix: "基準：",
  linkTo: (id) => `${id}へのリンク`,
  range: (low, high) => `${low}～${high}`,
  unavailable: "計測なし",
  absenceReasons: {
    "no-pgledger": "PGLEDGER に pgledger のチェックアウトが指定されていなかった",
    "no-server": "マシンに PostgreSQL がなかった",
    "no-isolationtester": "マシンに isolationtester がなかった",
    "no-pgbench": "マシンに pgbench がなかった",
    "no-browser": "マシンにブラウザーがなかった",
    "no-spin": "マシンに SPIN または C コンパイラーがなかった",
    "no-dvc": "マシンに DVC がなかった",
    quick: "--quick により省いた",
    failed: "計測に失敗した",
  },
  subjects: {
    language: "Bosatsu",
    admission: "バッチの受理判定",
    interleaving: "競合テストとインターリービング",
    ledger: "台帳",
    manifest: "再実行",
    site: "このサイト",
  },
  notes: {
    language:
      "Bosatsuのプログラムは、コードを生成せず、JavaScriptのクロージャーとして動きます。基準は、同じアルゴリズムをTypeScriptで書いたものです。",
    admission:
      "ソルバーはバッチを読み、判定し、見送りの理由を説明し、結果をリプレイします。基準は、数値をすべて事前に与えた単純なループで、説明もリプレイもしません。",
    interleaving:
      "モデルはPromelaで書いた同じモデルのSPINと、競合テストはPostgreSQLのisolationtesterと比べます。SPINは半順序簡約なし、デフォルトのハッシュテーブルで実行しています。小さいモデルでは、テーブルを小さくするとSPINは速くなります。",
    ledger:
      "コミットがディスクに書き込まれるPostgreSQLサーバーで計測しました。どの方法も、関数を1回呼び出します。evenlyとpgledgerは同じ数の口座グループに書き込み、2つの書き込みが互いを待つのは、同じグループを選んだときだけです。",
    manifest: "空のディレクトリで実行し、出力をバイト単位で比べます。",
    site: "新しくクローンしたリポジトリでビルドしました。",
  },
  curve: {
    describe: (along, lines) => `どちらの軸も対数です。横軸は${along}。${lines.join("")}`,
    line: (name, from, to) => `${name}は ${from} から ${to} まで。`,
    aboveBaseline: "速い",
    belowBaseline: "遅い",
    asTable: "表で見る",
  },
  times: (factor) => `${factor}倍`,
  faster: (ratio) => `${ratio}速い`,
  slower: (ratio) => `${ratio}遅い`,
  equal: "差なし",
  smaller: (ratio) => `${ratio}小さい`,
  larger: (ratio) => `${ratio}大きい`,
  allResults: (subject) => `${subject}：すべての結果`,
  baselineNote:
    "棒グラフは、同じ処理をするほかの方法との比較です。表には、代わりの方法ではない基準もあります。空のプロセスのような下限や、同じプログラムに小さい入力を与えた場合です。その比は、オーバーヘッドや、入力に応じた増え方を表します。",
  unitNames: {
    s: "秒",
    "per second": "件/秒",
    operations: "件",
    runs: "回",
    transactions: "トランザクション",
  },
};
