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
import { type RichText, strong } from "../rich-text.ts";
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
        ...(operation.fitsAfterWrite === true ? [["今回の書き込みが済めば入る。"]] : []),
      ];
    case "refused":
      return [[strong(operation.rule), "。残高にかかわらず、この業務のルールで拒否される。"]];
    case "inconclusive":
      return [[strong(operation.reason), `。${explainInconclusive(operation)}`]];
  }
}

function explainBound(trace: BoundWhyTrace): readonly RichText[] {
  const isFloor = trace.heldBy.side === "debits";
  return [
    [
      "口座 ",
      strong(trace.key),
      " の ",
      strong(toJapaneseName(trace.bound)),
      isFloor
        ? `（${trace.limit} 以上）。残高 ${trace.initial} のうち${describeReservations(trace)}、まだ出せるのは ${trace.headroom}。`
        : `（${trace.limit} 以下）。残高 ${trace.initial} に${describeReservations(trace)}、まだ入るのは ${trace.headroom}。`,
      `必要なのは ${trace.need} で、`,
      strong(`${trace.shortfall} ${isFloor ? "足りない" : "あふれる"}`),
      "。",
    ],
    [
      describeCulprits("explain", trace.smallest.ids, trace.heldBy.ids),
      trace.repair === null
        ? "ほかの操作を外しても空きはできない。"
        : describeCulprits("without", trace.repair.ids),
      `${isFloor ? "出す" : "入れる"}のが ${trace.admissibleIf.amountAtMost} 以下${describeInitialBalance(trace)}なら通る。`,
    ],
  ];
}

function explainProperty(trace: PropertyWhyTrace): readonly RichText[] {
  return [
    [
      strong(toJapaneseName(trace.property)),
      trace.with.length === 0
        ? "。この操作だけで破れる。"
        : `。${joinIds(trace.with)} と合わせて、どの順に並べても、途中のどこかで破れる。`,
      describeCulprits("explain", trace.smallest?.ids, trace.with),
      describeRepair(trace.repair?.ids),
    ],
  ];
}

const changeVerbs = { takes: "出す", adds: "入れる", moves: "動かす" } as const;

function describeRange({
  admittedIff: range,
  effects,
}: Extract<AdmissionOperation, { readonly verdict: "deferred" }>): readonly RichText[] {
  if (range === undefined) return [];
  const { amountAtLeast, amountAtMost, given } = range;
  const { verb, preposition, key } = describeEffects(effects);
  const where = key === undefined ? "" : `${key} ${preposition === "from" ? "から" : "に"}`;
  const change = `${where}${changeVerbs[verb]}`;
  const rest = given === "the batch" ? "" : "ほかの受理を変えなければ、";
  const isAny = formatRangeLimits(range)?.length === 0;
  const lowerBound =
    amountAtLeast === null || BigInt(amountAtLeast) <= 0n ? [] : [`${amountAtLeast} 以上`];
  const bounds = [...lowerBound, ...(amountAtMost === null ? [] : [`${amountAtMost} 以下`])];
  const condition = isAny
    ? `${change}額がいくらでも`
    : `${change}額が ${bounds.join("かつ ")}のときに限り`;
  return [[`${rest}${condition}受理される。`]];
}

function explainInconclusive({
  reason,
  about,
}: Extract<AdmissionOperation, { readonly verdict: "inconclusive" }>): string {
  switch (reason) {
    case "unclassified write":
      return `ハンドラー ${about.operation} は状態を書き換えうるのに、仕様にその行がない。この状態については判定できない。`;
    case "no implementing write":
      return `仕様には ${about.operation} の行があるのに、ハンドラーは何も書かない。`;
    case "unknown key":
      return `キー ${joinIds(about.keys ?? [])} は存在しない。`;
    case "search bound exhausted":
      return `${about.size} 件をまとめて探索する必要があるが、探索の上限は ${about.bound}。`;
    case "model drift":
      return "ハンドラーの動きが仕様と違う。";
    default:
      return `何も実行しないうちから、${about.key} で破れている。`;
  }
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
      position === null ? "" : `${position.path}:${position.line}:${position.column} を参照。`;
    return [
      strong("model drift"),
      id === null ? "。最初の操作より前に、" : `。「${orderNames[order]}」の ${step} ステップ目、`,
      ...(id === null ? [] : [strong(id), `（${operation}）のあとで、`]),
      strong(key),
      expected === null ? " は存在しないはずが、" : ` は ${expected} のはずが、`,
      got === null ? "なくなっていた。" : `${got} だった。`,
      location,
    ];
  }
  if (status === "not run") return ["リプレイしていない。"];
  const parts =
    subsets.groups === 0
      ? ""
      : `に加え、${subsets.of} 組のうち ${subsets.groups} 組をすべての部分集合から ${subsets.steps} ステップ`;
  return [
    `ハンドラーで ${orders} 通りの順、${steps} ステップ${parts}をリプレイし、どの残高も仕様と一致した。`,
  ];
}

/** Returns a sentence for each key on which the order of the batch matters. */
export function describeIndependence({ keys }: Pick<Admission, "keys">): readonly RichText[] {
  return findOrderDependences(keys).map(({ key, initial, initialAtLeast, initialAtMost }) => {
    const bounds = [
      ...(initialAtLeast === null ? [] : [`${initialAtLeast} 以上`]),
      ...(initialAtMost === null ? [] : [`${initialAtMost} 以下`]),
    ];
    return [
      `バッチの全件を、どの順でも ${key} の限度の内で書けるのは、${key} が ${bounds.join("かつ ")}で始まるときに限る。実際の始まりは ${initial}。`,
    ];
  });
}

function describeReservations({ heldBy }: BoundWhyTrace): string {
  if (heldBy.upTo === 0) return "、まだ誰も押さえておらず";
  const holders = heldBy.ids === undefined ? `ほかの ${heldBy.upTo} 件` : joinIds(heldBy.ids);
  return heldBy.side === "debits"
    ? ` ${heldBy.total} は ${holders} が押さえていて`
    : ` ${holders} の ${heldBy.total} が入りうるので`;
}

function describeCulprits(
  part: "explain" | "without",
  ids: readonly string[] | undefined,
  all?: readonly string[],
): string {
  if (ids === undefined || ids.length === 0) return "";
  if (part === "without") return `${joinIds(ids)} がなければ通る。`;
  if (all !== undefined && all.length === ids.length) return "";
  return `${joinIds(ids)} だけで説明がつく。`;
}

function describeRepair(ids: readonly string[] | undefined): string {
  return ids === undefined || ids.length === 0 ? "" : `${joinIds(ids)} がなければ並べ方がある。`;
}

function describeInitialBalance({ admissibleIf }: BoundWhyTrace): string {
  if (admissibleIf.depositAtLeast !== undefined) {
    return `か、始めの残高があと ${admissibleIf.depositAtLeast} 多い`;
  }
  if (admissibleIf.withdrawalAtLeast !== undefined) {
    return `か、始めの残高があと ${admissibleIf.withdrawalAtLeast} 少ない`;
  }
  return "";
}

function joinIds(ids: readonly string[]): string {
  return ids.join("、");
}
