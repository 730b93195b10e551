// The rows of the tables in docs/why.md. Each is a family of workloads: its labels, and the results that it covers.
import { results } from "./results.mjs";

const besideSql = results.filter(({ baseline }) => baseline.includes("SQL statement per transfer"));

// biome-ignore format: one row on each line
export const admissionRows = [
  ["A hot account, 16 callers or more", "1つの口座に集中、呼び出し元は16以上", besideSql, /(hot|paying)-(16|1000?)$/],
  ["No hot account, 16 callers or more", "集中なし、呼び出し元は16以上", besideSql, /uniform-(16|1000?)$/],
  ["One caller", "呼び出し元は1つ", besideSql, /-1$/],
  ["Funds are lacking", "残高不足あり", besideSql, /funds-(sold-out|lacking)-/],
  ["Funds are lacking, across a network", "残高不足あり、ネットワーク越し", besideSql, /network-(sold-out|lacking)-/],
  ["A few transfers are deferred", "少数の振替を見送り", besideSql, /postgres-deferred-/],
  ["Some transfers fail with a database error", "一部の振替がデータベースのエラーで失敗", besideSql, /failing-/],
  ["A row stays locked", "行がロックされたまま", besideSql, /-lock(ed|-wait)-/],
  ["Against a hand-written batch", "自作のバッチとの比較", results, /postgres-loop-/],
  ["yichus admit on a file, against a greedy script that proves nothing", "ファイルに対するyichus admitと、何も証明しない貪欲法のスクリプト", results, /batch-command$/],
];

// biome-ignore format: one row on each line
export const otherRows = [
  ["yichus race, against isolationtester", "yichus raceとisolationtester", results, /race-doctors$/],
  ["yichus interleave, against SPIN's compiled verifier", "yichus interleaveと、SPINのコンパイル済みの検証器", results, /^interleaving\/(?!race-|.*-(compile|memory)$)/],
  ["yichus interleave, against SPIN with its compile time", "yichus interleaveと、コンパイル時間を含むSPIN", results, /^interleaving\/.*-compile$/],
  ["yichus interleave, against SPIN's peak memory", "yichus interleaveとSPINの最大メモリー使用量", results, /^interleaving\/.*-memory$/],
  ["evenly's add, against pgledger's transfer", "evenlyのaddとpgledgerの振替", results, /add-clients-/],
  ["evenly's consume, against a polling loop", "evenlyのconsumeとポーリングのループ", results, /ledger\/consume$/],
  ["evenly verify-ledger, against hledger check", "evenly verify-ledgerとhledger check", results, /verify-hledger$/],
  ["evenly verify-ledger, against ledger bal", "evenly verify-ledgerとledger bal", results, /verify-ledger-bal$/],
];

const rivals = /SQL statement|PL\/pgSQL|greedy|SPIN|isolationtester|pgledger|polling|`h?ledger /;

/** The results that must be in a row, so that the tables do not flatter. They cover receipts only if it loses. */
export const requiredResults = results.filter(
  ({ baseline, verdict }) => rivals.test(baseline) || (/dvc/.test(baseline) && verdict === "worse"),
);
