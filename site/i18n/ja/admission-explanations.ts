import { explainUndecided, joinIds } from "@receipts/astro/views/admission/japanese.ts";
import type {
  Admission,
  AdmissionOperation,
  BoundWhyTrace,
  PropertyWhyTrace,
} from "@receipts/formats/solver/admission.ts";
import {
  describeEffects,
  findOrderDependences,
  formatRangeLimits,
} from "@receipts/formats/solver/admission-messages.ts";
import { type RichText, strong } from "@receipts/markup/rich-text.ts";
import { toJapaneseName } from "./model-names.ts";

/** Explains why an operation was not admitted. Returns nothing for an admitted one. */
export function explainVerdict(operation: AdmissionOperation): readonly RichText[] {
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred":
      return [
        ...operation.why.flatMap((trace) =>
          "bound" in trace ? explainBound(trace) : explainProperty(trace),
        ),
        ...describeRange(operation),
        ...(operation.fitsAfterWrite === true
          ? [["この操作だけなら、次のバッチで受理できます。"]]
          : []),
      ];
    default:
      return explainUndecided(operation);
  }
}

function explainBound(trace: BoundWhyTrace): readonly RichText[] {
  const isFloor = trace.heldBy.side === "debits";
  const [bound, verb] = isFloor ? ["下限", "出金"] : ["上限", "入金"];
  return [
    [
      `口座${trace.key}の${bound}は${trace.limit}です（`,
      strong(toJapaneseName(trace.bound)),
      `）。${describeReservations(trace)}、${verb}できるのは${trace.headroom}までです。`,
      `${trace.need}を${verb}すると、`,
      strong(isFloor ? `${trace.shortfall}不足します` : `上限を${trace.shortfall}超えます`),
      "。",
    ],
    [
      describeSmallestCause(trace.smallest.ids, trace.heldBy.ids),
      trace.repair === null
        ? "ほかの操作を外しても受理できません。"
        : describeRepair(trace.repair.ids, "受理できます"),
      `${verb}額が${trace.admissibleIf.amountAtMost}以下${describeInitialBalance(trace)}なら、${bound}に収まります。`,
    ],
  ];
}

function explainProperty(trace: PropertyWhyTrace): readonly RichText[] {
  return [
    [
      strong(toJapaneseName(trace.property)),
      trace.with.length === 0
        ? "：この操作だけで違反します。"
        : `：${joinIds(trace.with)}と合わせると、どの順序でも途中で違反します。`,
      describeSmallestCause(trace.smallest?.ids, trace.with),
      describeRepair(trace.repair?.ids, "安全な順序があります"),
    ],
  ];
}

const changeVerbs = { takes: "出金する", adds: "入金する", moves: "振り替える" } as const;

function describeRange({
  admittedIff: range,
  effects,
}: Extract<AdmissionOperation, { readonly verdict: "deferred" }>): readonly RichText[] {
  if (range === undefined) return [];
  const { amountAtLeast, amountAtMost, given } = range;
  const { verb, preposition, key } = describeEffects(effects);
  const where = key === undefined ? "" : `${key}${preposition === "from" ? "から" : "に"}`;
  const change = `${where}${changeVerbs[verb]}`;
  const rest = given === "the batch" ? "" : "ほかの受理を変えなければ、";
  const isAny = formatRangeLimits(range)?.length === 0;
  const lowerBound =
    amountAtLeast === null || BigInt(amountAtLeast) <= 0n ? [] : [`${amountAtLeast}以上`];
  const bounds = [...lowerBound, ...(amountAtMost === null ? [] : [`${amountAtMost}以下`])];
  const condition = isAny
    ? `${change}額がいくらでも`
    : `${change}額が${bounds.join("")}の場合に限り`;
  return [[`${rest}${condition}受理できます。`]];
}

const orderNames = {
  start: "開始時",
  witness: "書き込みの順",
  reverse: "逆順",
  "debits first": "出金が先の順",
  subset: "部分集合から始める順",
  refused: "拒否される操作の確認",
} as const;

/** Returns what the replay found, in one sentence. */
export function describeReplay({
  status,
  orders,
  steps,
  subsets,
  drift,
}: Admission["replay"]): RichText {
  if (drift !== null) {
    const { order, step, id, operation, key, expected, got, position } = drift;
    const location =
      position === null
        ? ""
        : `${position.path}:${position.line}:${position.column}を参照してください。`;
    return [
      strong("モデルのずれ"),
      id === null ? "：最初の操作の前に、" : `：「${orderNames[order]}」の${step}ステップ目、`,
      ...(id === null ? [] : [strong(id), `（${operation}）の後で、`]),
      strong(key),
      expected === null ? "は存在しないはずですが、" : `は${expected}のはずですが、`,
      got === null ? "存在しませんでした。" : `${got}でした。`,
      location,
    ];
  }
  if (status === "not run") return ["リプレイは実行していません。"];
  const parts =
    subsets.groups === 0
      ? ""
      : `と、${subsets.of}組のうち${subsets.groups}組のすべての部分集合（${subsets.steps}ステップ）`;
  return [
    `${orders}通りの順序（${steps}ステップ）${parts}をハンドラーでリプレイし、すべての残高が仕様と一致しました。`,
  ];
}

/** Returns a sentence for each key on which the order of the batch matters. */
export function describeIndependence({ keys }: Pick<Admission, "keys">): readonly RichText[] {
  return findOrderDependences(keys).map(({ key, initial, initialAtLeast, initialAtMost }) => {
    const bounds = [
      ...(initialAtLeast === null ? [] : [`${initialAtLeast}以上`]),
      ...(initialAtMost === null ? [] : [`${initialAtMost}以下`]),
    ];
    return [
      `全件を受理するには、${key}の初期残高が${bounds.join("")}である必要があります（現在は${initial}）。`,
    ];
  });
}

function describeReservations({ heldBy, initial }: BoundWhyTrace): string {
  if (heldBy.upTo === 0) return `残高は${initial}のため`;
  const holders = heldBy.ids === undefined ? `ほかの${heldBy.upTo}件` : joinIds(heldBy.ids);
  return heldBy.side === "debits"
    ? `残高${initial}のうち${heldBy.total}を${holders}が予約しているため`
    : `残高${initial}に加えて${heldBy.total}の入金を${holders}が予約しているため`;
}

/** Names the operations that suffice to cause a deferral, unless they are all of those already named. */
function describeSmallestCause(
  ids: readonly string[] | undefined,
  all: readonly string[] | undefined,
): string {
  if (ids === undefined || ids.length === 0 || all?.length === ids.length) return "";
  return `${joinIds(ids)}だけでも見送りになります。`;
}

function describeRepair(ids: readonly string[] | undefined, outcome: string): string {
  return ids === undefined || ids.length === 0 ? "" : `${joinIds(ids)}を外せば${outcome}。`;
}

function describeInitialBalance({ admissibleIf }: BoundWhyTrace): string {
  if (admissibleIf.depositAtLeast !== undefined) {
    return `の場合か、初期残高があと${admissibleIf.depositAtLeast}多い場合`;
  }
  if (admissibleIf.withdrawalAtLeast !== undefined) {
    return `の場合か、初期残高があと${admissibleIf.withdrawalAtLeast}少ない場合`;
  }
  return "";
}
