import { createJapaneseText } from "@receipts/astro/views/admission/japanese.ts";
import { withoutRepeatedRange } from "@receipts/formats/solver/repeated-range.ts";
import type { AdmissionMessages } from "../en/admission.ts";
import { describeIndependence, describeReplay, explainVerdict } from "./admission-explanations.ts";
import { toJapaneseName } from "./model-names.ts";

export const messages: AdmissionMessages = {
  ...createJapaneseText(toJapaneseName),
  explainVerdict: (operation) => explainVerdict(withoutRepeatedRange(operation)),
  independence: describeIndependence,
  replay: describeReplay,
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
