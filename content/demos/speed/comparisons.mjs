// The rows of the tables in docs/why.md: each has its labels, its baseline and the results that it covers.
import { results } from "./results.mjs";

const besideSql = results.filter(({ baseline }) => baseline.includes("SQL statement per transfer"));
const rates = besideSql.filter(({ unit }) => unit === "per second");
const latencies = besideSql.filter(({ unit }) => unit === "ms");
const wins = results.filter(({ gain }) => gain > 1);
const losses = results.filter(({ gain }) => gain <= 1);

const sql = ["Plain SQL", "通常のSQL"];
const batch = ["Hand-written batch", "自作のバッチ"];

// biome-ignore format: one row on each line
export const admissionRows = [
  ["A hot account, 16 callers or more", "1つの口座に集中、呼び出し元は16以上", sql, rates, /(hot|paying)-(16|1000?)$/],
  ["No hot account, 16 callers or more", "集中なし、呼び出し元は16以上", sql, rates, /uniform-(16|1000?)$/],
  ["Funds are lacking, 100 callers", "残高不足あり、呼び出し元は100", sql, rates, /(sold-out|lacking-\d+)-100$/],
  ["Every transfer lacks funds, 16 callers", "すべての振替が残高不足、呼び出し元は16", sql, rates, /funds-sold-out-16$/],
  ["A few transfers are deferred", "少数の振替を見送り", sql, rates, /postgres-deferred-/],
  ["A few are deferred, 1,000 callers: p99 latency", "少数を見送り、呼び出し元は1,000：p99レイテンシー", sql, latencies, /postgres-deferred-.*-1000$/],
  ["A row stays locked, 1,000 callers, a short lock wait", "行がロックされたまま、呼び出し元は1,000、短いロック待ち", sql, rates, /-lock-wait-.*-1000$/],
  ["One caller", "呼び出し元は1つ", sql, rates, /-1$/],
  ["Some transfers lack funds, 16 callers", "一部の振替が残高不足、呼び出し元は16", sql, rates, /funds-lacking-\d+-16$/],
  ["Funds are lacking, 16 callers, across a network", "残高不足あり、呼び出し元は16、ネットワーク越し", sql, rates, /network-(sold-out|lacking-\d+)-16$/],
  ["Some transfers fail with a database error", "一部の振替がデータベースのエラーで失敗", sql, rates, /failing-/],
  ["Some transfers fail: p99 latency", "一部の振替が失敗：p99レイテンシー", sql, latencies, /failing-/],
  ["A row stays locked, all other variants", "行がロックされたまま、そのほかの条件", sql, rates, /-locked-|-lock-wait-.*-100$/],
  ["A row stays locked: p99 latency", "行がロックされたまま：p99レイテンシー", sql, latencies, /-lock(ed|-wait)-/],
  ["A few are deferred, 100 callers: p99 latency", "少数を見送り、呼び出し元は100：p99レイテンシー", sql, latencies, /postgres-deferred-.*-100$/],
  ["Against a hand-written batch, the workloads that yichus wins", "自作のバッチとの比較で、yichusが勝つ負荷", batch, wins, /postgres-loop-/],
  ["Against a hand-written batch, all others", "自作のバッチとの比較で、そのほかの負荷", batch, losses, /postgres-loop-/],
  ["yichus admit on a file, against a greedy script that proves nothing", "ファイルに対するyichus admitと、何も証明しない貪欲法のスクリプト", ["The script", "スクリプト"], results, /batch-command$/],
];

// biome-ignore format: one row on each line
export const otherRows = [
  ["yichus race, against isolationtester", "yichus raceとisolationtester", ["isolationtester"], results, /race-doctors$/],
  ["yichus interleave, against SPIN's compiled verifier", "yichus interleaveと、SPINのコンパイル済みの検証器", ["SPIN"], results, /^interleaving\/(?!race-|.*-(compile|memory)$)/],
  ["With SPIN's compile time, the models that SPIN wins", "SPINのコンパイル時間を含み、SPINが勝つモデル", ["SPIN"], losses, /-compile$/],
  ["With SPIN's compile time, all others", "SPINのコンパイル時間を含む、そのほかのモデル", ["SPIN"], wins, /-compile$/],
  ["yichus interleave: peak memory", "yichus interleave：最大メモリー使用量", ["SPIN"], results, /-memory$/],
  ["evenly's add, against pgledger's transfer", "evenlyのaddとpgledgerの振替", ["pgledger"], results, /add-clients-/],
  ["evenly's consume, against a polling loop", "evenlyのconsumeとポーリングのループ", ["The loop", "ループ"], results, /ledger\/consume$/],
  ["evenly verify-ledger, against hledger check", "evenly verify-ledgerとhledger check", ["hledger"], results, /verify-hledger$/],
  ["evenly verify-ledger, against ledger bal", "evenly verify-ledgerとledger bal", ["Ledger"], results, /verify-ledger-bal$/],
];

/** The losses to another program. Each must be in a row, so that the tables do not flatter. */
export const lossesToRivals = losses.filter(({ baseline }) =>
  /SQL statement|PL\/pgSQL|greedy|SPIN|isolationtester|pgledger|polling|`h?ledger |dvc/.test(
    baseline,
  ),
);
