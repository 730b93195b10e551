import type { BenchmarkTitles } from "../en/benchmark-titles.ts";

const emptyNode = "何もしないプロセス（`node -e 0`）";
const pgledger = "pgledgerの振替関数（明細2件を書き込み、イベントはなし）";
const columnSum = "明細テーブルの1列を合計するクエリ";
const dvc = "同じステップに対する`dvc repro`";
const astro = "`astro build`のみ";

export const benchmarkTitles: BenchmarkTitles = {
  figures: {
    "language/cold-start": {
      title: "サンプルのバッチに対する`yichus admit`（CPU時間）",
      reference: emptyNode,
    },
    "language/checkout-start": {
      title: "チェックアウトでnpxを使わずに名前で起動した`yichus --help`（CPU時間）",
      reference: emptyNode,
    },
    "admission/batch-command": {
      title: "`yichus admit`：50口座間の振替8,190件（Bosatsuのハンドラー、CPU時間）",
      reference: "貪欲法のループだけのNodeスクリプト（理由の説明とリプレイなし）",
    },
    "admission/network-round-trip": {
      title: "模擬ネットワーク経由でのPostgreSQLとの1往復",
      reference: "Unixソケットでの同じ往復",
    },
    "admission/payouts": {
      title: "`yichus admit`：1口座からの金額順の支払い8万件（CPU時間）",
      reference: "支払い2万件での同じコマンド",
    },
    "admission/payouts-certificate": {
      title: "`yichus verify-certificate`：1口座からの金額順の支払い8万件（CPU時間）",
      reference: "支払い2万件での同じコマンド",
    },
    ...labelModel("outbox-5", "書き込み5件とリレーからなるアウトボックス"),
    ...labelModel("outbox-6", "書き込み6件とリレーからなるアウトボックス"),
    ...labelModel("counter-7", "互いに異なる3ステップの操作7件"),
    ...labelModel("withdrawals", "ロックを取るか早期に終了する出金9件"),
    "interleaving/race-scan": {
      title: "`yichus race --scan`：10種類のリクエスト（サンドボックスなし）",
      reference: "リクエストごとに`yichus race --preemptions 1 --first`を実行した場合",
    },
    "interleaving/race-scan-twenty": {
      title: "`yichus race --scan`：20種類のリクエスト（サンドボックスなし）",
      reference: "同じスキャンでリクエストが10種類の場合",
    },
    "interleaving/race-doctors": {
      title:
        "`yichus race`：read committedでの1,680通りのインターリービングを約75回の実行で検査（サーバーの起動を含む）",
      reference: "PostgreSQLの`isolationtester`（1,680回の実行）",
    },
    "ledger/add-clients-1": {
      title: "evenlyの`add`：支出の分割と、支出、イベント、仕訳の書き込み（クライアント数1）",
      reference: pgledger,
    },
    "ledger/add-clients-8": {
      title: "evenlyの`add`：支出の分割と、支出、イベント、仕訳の書き込み（クライアント数8）",
      reference: pgledger,
    },
    "ledger/add-clients-16": {
      title: "evenlyの`add`：支出の分割と、支出、イベント、仕訳の書き込み（クライアント数16）",
      reference: pgledger,
    },
    "ledger/consume": {
      title: "evenlyの`consume`：何もしないハンドラーでのイベントの読み取り",
      reference: "同じバッチを読み、位置を保存するポーリングのループ",
    },
    "ledger/verify-million": {
      title: "`evenly verify-ledger`：明細300万件",
      reference: columnSum,
    },
    "ledger/rebuild-million": {
      title: "`evenly rebuild-balances`：明細300万件（残高の不一致なし）",
      reference: columnSum,
    },
    "ledger/memory-client": {
      title: "`evenly verify-ledger`：最大メモリ使用量（明細300万件）",
      reference: "同じコマンドで明細が10分の1の場合",
    },
    "ledger/verify-copy": {
      title: "`evenly verify-ledger`と`COPY`の比較：仕訳20万件（各グループ20人）",
      reference: "仕訳、明細、イベントの`COPY`（検査なし）",
    },
    "ledger/verify-hledger": {
      title: "`evenly verify-ledger`とhledgerの比較：仕訳20万件（各グループ20人）",
      reference: "`hledger check`（ハッシュとイベントは検査しない）",
    },
    "ledger/verify-ledger-bal": {
      title: "`evenly verify-ledger`とLedgerの比較：仕訳20万件（各グループ20人）",
      reference: "`ledger bal`（ハッシュとイベントは検査しない）",
    },
    "ledger/local-add": {
      title: "ローカル台帳への`evenly add`1回（CPU時間）",
      reference: "同じディレクトリをPGliteのデフォルト設定で開き、クエリを1つ実行するスクリプト",
    },
    "manifest/all-once": {
      title: "マニフェスト全体の`npm run rerun`（CPU時間）",
      reference: "何もしないNodeのプロセスを同じ数だけ順に起動した場合",
    },
    "manifest/no-change": {
      title: "`receipts rerun`：コマンド200件、変更なし（すべてキャッシュを使用）",
      reference: dvc,
    },
    "manifest/one-change": {
      title: "`receipts rerun`：コマンド200件、入力を1つ変更（残りはキャッシュを使用）",
      reference: dvc,
    },
    "manifest/all-executed": {
      title: "`receipts rerun --all`：コマンド200件をすべて実行",
      reference: "同じステップに対する`dvc repro --force`",
    },
    "manifest/pandas-chart": {
      title: "4秒かかるセルの下でグラフのタイトルを変更してから、ページへの反映まで",
      reference: "遅いセルそのものを編集した場合",
    },
    "manifest/pandas-typo": {
      title: "4秒かかるセルの下で入力ミスをしてから、ページにエラーが出るまで",
      reference: "同じセルでタイトルを変更した場合",
    },
    "manifest/pandas-save-5": {
      title: "pandasをインポートするセルの保存からページへの反映まで：記事5件",
      reference: "文章だけを保存した場合",
    },
    "manifest/pandas-accept-5": {
      title: "`receipts accept`：pandasのノートブック5件、変更なし",
      reference: "同じブログでの`receipts rerun`",
    },
    "manifest/pandas-save-50": {
      title: "pandasをインポートするセルの保存からページへの反映まで：記事50件",
      reference: "文章だけを保存した場合",
    },
    "manifest/pandas-accept-50": {
      title: "`receipts accept`：pandasのノートブック50件、変更なし",
      reference: "同じブログでの`receipts rerun`",
    },
    "manifest/large-input": {
      title: "`receipts rerun`：入力が2GiBのときの最大メモリ使用量",
      reference: "同じコマンドで入力が空の場合",
    },
    "site/build": { title: "`npm run build`（チェックアウト直後）", reference: astro },
    "site/build-text": { title: "`npm run build`（文章の変更後）", reference: astro },
    "site/build-again": { title: "`npm run build`（変更なし）", reference: astro },
    "site/live-ledger": {
      title: "ブラウザーで動く台帳の起動（クリックから最初の応答まで）",
      reference: "PostgreSQLサーバーの初期化と起動",
    },
  },
  curves: {
    "interleaving/counter": {
      title: "`yichus interleave --bound 100000000`（起動を含む）",
      along: "互いに異なる3ステップの操作の数",
      series: ["yichus", "SPIN"],
    },
  },
  postgres: {
    workloads: {
      hot: "Bosatsuのハンドラー、90%が同じ口座宛て",
      uniform: "Bosatsuのハンドラー、口座の偏りなし",
      "rules-hot": "JSONルール、90%が同じ口座宛て",
      "rules-uniform": "JSONルール、口座の偏りなし",
      "history-hot": "履歴付きのJSONルール、90%が同じ口座宛て",
      "history-uniform": "履歴付きのJSONルール、口座の偏りなし",
      "counter-hot": "別テーブルのカウンターを更新するJSONルール、90%が同じ口座宛て",
      "counter-uniform": "別テーブルのカウンターを更新するJSONルール、口座の偏りなし",
      "shared-hot": "限度を共有するJSONルール、90%が同じ口座宛て",
      "shared-uniform": "限度を共有するJSONルール、口座の偏りなし",
      "funds-paying": "履歴付きのJSONルール、残高が十分な1口座からすべて出金",
      "funds-sold-out": "履歴付きのJSONルール、残高のない1口座からの出金ですべて拒否",
      "funds-lacking-2": "履歴付きのJSONルール、口座の偏りなし、2%を残高不足で拒否",
      "funds-lacking-20": "履歴付きのJSONルール、口座の偏りなし、20%を残高不足で拒否",
      "network-paying": "模擬ネットワーク経由、履歴付き、残高が十分な1口座からすべて出金",
      "network-sold-out": "模擬ネットワーク経由、履歴付き、残高のない1口座からの出金ですべて拒否",
      "network-lacking-20": "模擬ネットワーク経由、履歴付き、口座の偏りなし、20%を残高不足で拒否",
    },
    troubles: {
      deferred: "共有の限度により2%を見送り",
      failing: "カウンターの制約違反で5%が失敗",
      "half-failing": "カウンターの制約違反で50%が失敗",
      locked: "無関係なカウンターがロック中",
      "short-lock-wait": "無関係なカウンターがロック中、`lockWaitMs`は20",
    },
    quantities: { rate: "スループット", p99: "p99レイテンシー" },
    title: (workload, inFlight) => `\`yichus/postgres\`：振替（${workload}、同時${inFlight}件）`,
    loopTitle: (workload, inFlight) =>
      `\`yichus/postgres\`と手書きのバッチ：振替（${workload}、同時${inFlight}件）`,
    troubleTitle: (quantity, trouble, inFlight) =>
      `\`yichus/postgres\`：${quantity}（${trouble}、同時${inFlight}件）`,
    effectTitle: (quantity, trouble, inFlight) =>
      `\`yichus/postgres\`：${quantity}への影響（${trouble}、同時${inFlight}件）`,
    statement: (connections) =>
      `手作業で最適化したSQLを振替ごとに1文${connections ? `（接続数${connections}）` : ""}`,
    loop: (batchSize) => `${batchSize}件ずつ処理する手書きのPL/pgSQLループ`,
    untroubled: "見送り、失敗、ロック待ちがないときの`yichus/postgres`",
  },
};

/** Returns the labels of a model's three comparisons with SPIN. */
function labelModel(name: string, description: string) {
  const title = `\`yichus interleave --bound 100000000\`：${description}`;
  return {
    [`interleaving/${name}`]: { title, reference: "SPINの検証器（コンパイルの時間を除く）" },
    [`interleaving/${name}-compile`]: {
      title: `${title}（編集後の検査）`,
      reference: "SPIN（検証器の生成とコンパイルの時間を含む）",
    },
    [`interleaving/${name}-memory`]: {
      title: `${title}（最大メモリ）`,
      reference: "SPINの検証器の最大メモリ",
    },
  };
}
