import type {
  Admission,
  AdmittedIff,
  BoundWhyTrace,
  PropertyWhyTrace,
} from "@receipts/formats/solver/admission.ts";
import { formatRangeLimits, formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import { type RichText, strong } from "@receipts/markup/rich-text.ts";
import type { Translate } from "../names.ts";
import { japaneseChartText } from "./chart-text.ts";
import type { AdmissionText, Deferred, Undecided } from "./english.ts";

/** The Japanese names of the reasons for an inconclusive verdict. */
export const reasonNames: Readonly<Record<string, string>> = {
  "unclassified write": "未分類の書き込み",
  "no implementing write": "書き込みのない操作",
  "unknown key": "未知のキー",
  "search bound exhausted": "探索の上限",
  "model drift": "モデルのずれ",
};

/** Returns the Japanese text of the admission views. */
export function createJapaneseText(translateName: Translate): AdmissionText {
  return {
    translateName,
    verdicts: { admitted: "受理", deferred: "見送り", inconclusive: "判定不能", refused: "却下" },
    table: "届いた順のバッチと判定",
    operation: "操作",
    verdict: "判定",
    fields: {
      source: "出金元",
      target: "入金先",
      amount: "金額",
      input: "入力",
      operation: "種類",
      effects: "増減",
    },
    formatList: (ids) => ids.join("、"),
    summarizeDeferral: (operation, scale) => summarizeDeferral(operation, scale, translateName),
    explainUndecided,
    bands: {
      ...japaneseChartText,
      caption:
        "残高ごとのエスクロー区間です。太い縦線が初期残高で、左が出金、右が入金です。受理した操作をどの順序で実行しても、残高は区間の外に出ません。下の破線は見送った操作で、赤い部分が限度を超える金額です。",
      ownScales: "目盛りは区間ごとに異なります。",
      asTable: "表で表示",
      key: "キー",
      initial: "初期残高",
      low: "最低",
      high: "最高",
      final: "最終残高",
      limits: "限度",
      atLeast: (name, limit) => `${translateName(name)}：${limit}以上`,
      atMost: (name, limit) => `${translateName(name)}：${limit}以下`,
    },
    rounds: {
      serial: () => "回の書き込み（1件ずつの場合）",
      escrow: () => "回の書き込み（まとめた場合）",
      admitted: "件を受理（どの順序でも安全）",
      bestAnyOrder: "件（どの順序でも安全な集合の最大）",
      bestAnyOrderUpperBound: "件以下（どの順序でも安全な集合の上界）",
      arrivalOrder: () => "件（届いた順に1件ずつ処理する場合）",
      bestFixedOrder: () => "件（順序を1つに決めた場合の最大）",
      bestFixedOrderUpperBound: "件以下（順序を1つに決めた場合の上界）",
    },
  };
}

/** Explains a refused or inconclusive operation. */
export function explainUndecided(operation: Undecided): readonly RichText[] {
  if (operation.verdict === "refused")
    return [[strong(operation.rule), "：残高にかかわらず、このルールによって却下されます。"]];
  const reason = reasonNames[operation.reason] ?? operation.reason;
  return [[strong(reason), `：${explainInconclusive(operation)}`]];
}

export function joinIds(ids: readonly string[]): string {
  return ids.join(ids.length === 2 ? "と" : "、");
}

/** Explains a deferral in one sentence: the invariants at risk, the operations in the way, and the amounts that fit. */
function summarizeDeferral(
  { id, why, admittedIff }: Deferred,
  scale: Admission["scale"],
  translate: Translate,
): RichText {
  const clauses = why.flatMap((trace, index) => [
    index === 0 ? "は、" : "うえ、",
    ...("bound" in trace
      ? summarizeBound(trace, scale, translate)
      : summarizeProperty(trace, translate)),
  ]);
  const limits = admittedIff === undefined ? [] : listRangeLimits(admittedIff, scale);
  const ending = limits.length === 0 ? "" : `が、${limits.join("")}なら受理できます`;
  return [id, ...clauses, `ため見送ります${ending}。`];
}

function summarizeBound(
  { bound, key, shortfall, heldBy, smallest }: BoundWhyTrace,
  scale: Admission["scale"],
  translate: Translate,
): RichText {
  const [limit, verb] = heldBy.side === "debits" ? ["下限", "下回る"] : ["上限", "超える"];
  const holders = heldBy.ids === undefined ? `ほかの${heldBy.upTo}件` : joinIds(heldBy.ids);
  if (heldBy.upTo > 0 && smallest.count === 0) {
    const together = `${holders}と合わせると${formatUnits(shortfall, scale)}${verb}`;
    const alone = heldBy.side === "debits" ? "下回り" : "超え";
    return [`単独でも${key}が${limit}（`, strong(translate(bound)), `）を${alone}、${together}`];
  }
  return [
    `${heldBy.upTo === 0 ? "" : `${holders}の後では`}${key}が${limit}（`,
    strong(translate(bound)),
    `）を${formatUnits(shortfall, scale)}${verb}`,
  ];
}

function summarizeProperty(
  { property, with: others }: PropertyWhyTrace,
  translate: Translate,
): RichText {
  const context = others.length === 0 ? "単独で" : `${joinIds(others)}と合わせるとどの順序でも`;
  return [context, strong(translate(property)), "に違反する"];
}

/** Returns the limits of a range of amounts, or nothing if no positive amount is within it. */
function listRangeLimits(range: AdmittedIff, scale: Admission["scale"]): readonly string[] {
  if (formatRangeLimits(range) === undefined) return [];
  const { amountAtLeast: least, amountAtMost: most } = range;
  return [
    ...(least === null || BigInt(least) <= 0n ? [] : [`${formatUnits(least, scale)}以上`]),
    ...(most === null ? [] : [`${formatUnits(most, scale)}以下`]),
  ];
}

function explainInconclusive({
  reason,
  about,
}: Extract<Undecided, { readonly verdict: "inconclusive" }>): string {
  switch (reason) {
    case "unclassified write":
      return `ハンドラー${about.operation}は状態に書き込めますが、仕様で宣言されていません。`;
    case "no implementing write":
      return `仕様は${about.operation}を宣言していますが、そのハンドラーは状態に書き込みません。`;
    case "unknown key":
      return `キー${joinIds(about.keys ?? [])}が存在しません。`;
    case "search bound exhausted":
      return `${about.size}件をまとめて探索する必要がありますが、上限は${about.bound}件です。`;
    case "model drift":
      return "ハンドラーの動きが仕様と一致しません。";
    default:
      return `バッチの実行前から、${about.key}が不変条件に違反しています。`;
  }
}
