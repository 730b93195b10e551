import { withoutRepeatedRange } from "@receipts/formats/solver/repeated-range.ts";
import type { AdmissionMessages } from "../en/admission.ts";
import {
  describeIndependence,
  describeReplay,
  explainVerdict,
  summarizeDeferral,
} from "./admission-explanations.ts";
import { messages as chartMessages } from "./escrow-chart.ts";
import { toJapaneseName } from "./model-names.ts";

export const messages: AdmissionMessages = {
  translateName: toJapaneseName,
  verdicts: { admitted: "受理", deferred: "見送り", inconclusive: "判定不能", refused: "却下" },
  table: "届いた順のバッチと判定",
  operation: "操作",
  verdict: "判定",
  fields: { source: "出金元", target: "入金先", amount: "金額", input: "入力" },
  formatList: (ids) => ids.join("、"),
  explainVerdict: (operation) => explainVerdict(withoutRepeatedRange(operation)),
  summarizeDeferral,
  independence: describeIndependence,
  replay: describeReplay,
  bands: {
    ...chartMessages,
    caption:
      "口座ごとのエスクロー区間です。太い縦線が初期残高で、左が出金、右が入金です。受理した操作をどの順序で実行しても、残高は区間の外に出ません。下の破線は見送った操作で、赤い部分が限度を超える金額です。",
    asTable: "表で表示",
    key: "口座",
    initial: "初期残高",
    low: "最低",
    high: "最高",
    final: "最終残高",
    limits: "限度",
    atLeast: (name, limit) => `${toJapaneseName(name)}：${limit}以上`,
    atMost: (name, limit) => `${toJapaneseName(name)}：${limit}以下`,
  },
  rounds: {
    serial: "回の書き込み（1件ずつの場合）",
    escrow: "回の書き込み（まとめた場合）",
    admitted: "件を受理（どの順序でも安全）",
    bestAnyOrder: "件（どの順序でも安全な集合の最大）",
    bestAnyOrderUpperBound: "件以下（どの順序でも安全な集合の上界）",
    arrivalOrder: "件（届いた順に1件ずつ処理する場合）",
    bestFixedOrder: "件（順序を1つに決めた場合の最大）",
    bestFixedOrderUpperBound: "件以下（順序を1つに決めた場合の上界）",
  },
  witness: {
    property: "不変条件",
    reads: "参照する口座：",
    candidates: "影響する操作",
    admitted: "受理",
    safeOrder: "見つかった順序",
    safeOrders: "安全な順序の数",
    orderCount: (safe, all) => `${all}通りのうち${safe}通り`,
    bound: "探索の上限",
    none: "なし",
    tooLarge: "判定不能（探索の上限を超えています）",
  },
};
