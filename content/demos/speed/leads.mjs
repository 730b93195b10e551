// The lists `admission` and `others` of speed.json, which name the faster side of each row and give its lead.
import { formatFactor } from "./compare.mjs";

/** A pattern for each baseline's title, and its name in English and Japanese. */
const rivals = [
  [/SQL statement/, "Plain SQL", "通常のSQL"],
  [/PL\/pgSQL/, "Hand-written batch", "自作のバッチ"],
  [/greedy/, "The script", "スクリプト"],
  [/isolationtester/, "isolationtester"],
  [/SPIN/, "SPIN"],
  [/pgledger/, "pgledger"],
  [/polling/, "The loop", "ループ"],
  [/hledger/, "hledger"],
  [/`ledger /, "Ledger"],
];

/** Splits a family of workloads into rows with one faster side each. Its latencies get their own rows. */
export function listLeads({ en, ja, main, latencies }) {
  return [
    ...splitBySide(en, ja, main),
    ...splitBySide(`${en}: p99 latency`, `${ja}：p99レイテンシー`, latencies),
  ];
}

function splitBySide(en, ja, results) {
  return ["better", "unclear", "worse"].flatMap((side) => {
    const selected = results.filter(({ verdict }) => verdict === side);
    if (selected.length === 0) return [];
    const [faster, fasterJa = faster] = nameFasterSide(selected[0]);
    const factors = selected.map(({ gain }) => Math.max(gain, 1 / gain));
    const ends = [Math.min(...factors), Math.max(...factors)].map(formatFactor);
    return [{ en, ja, faster, fasterJa, ratio: [...new Set(ends)].join("–") }];
  });
}

function nameFasterSide({ id, baseline, verdict }) {
  if (verdict === "unclear") return ["No clear difference", "明確な差なし"];
  if (verdict === "better") return [id.startsWith("ledger/") ? "evenly" : "yichus"];
  const rival = rivals.find(([pattern]) => pattern.test(baseline));
  if (rival === undefined) throw new Error(`Add a name for the baseline "${baseline}".`);
  return rival.slice(1);
}
