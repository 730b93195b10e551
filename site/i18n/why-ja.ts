import type {
  Admission,
  AdmissionOperation,
  BoundWhy,
  PropertyWhy,
} from "@receipts/formats/solver/admission.ts";
import { changeOf, dependences, endsOf } from "@receipts/formats/solver/admission-sentences.ts";
import { inJapanese } from "./model-names.ts";
import { type Sentence, strong } from "./sentence.ts";

/** Returns why an operation was not admitted; none for an admitted one. */
export function whyJa(operation: AdmissionOperation): readonly Sentence[] {
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred":
      return [
        ...operation.why.flatMap((why) => ("bound" in why ? boundJa(why) : propertyJa(why))),
        ...rangeJa(operation),
        ...(operation.fitsAfterWrite === true ? [["今回の書き込みが済めば入る。"]] : []),
      ];
    case "refused":
      return [[strong(operation.rule), "。残高にかかわらず、この業務のルールで拒否される。"]];
    case "inconclusive":
      return [[strong(operation.reason), `。${becauseJa(operation)}`]];
  }
}

function boundJa(why: BoundWhy): readonly Sentence[] {
  const isFloor = why.heldBy.side === "debits";
  return [
    [
      "口座 ",
      strong(why.key),
      " の ",
      strong(inJapanese(why.bound)),
      isFloor
        ? `（${why.limit} 以上）。残高 ${why.initial} のうち${heldJa(why)}、まだ出せるのは ${why.headroom}。`
        : `（${why.limit} 以下）。残高 ${why.initial} に${heldJa(why)}、まだ入るのは ${why.headroom}。`,
      `必要なのは ${why.need} で、`,
      strong(`${why.shortfall} ${isFloor ? "足りない" : "あふれる"}`),
      "。",
    ],
    [
      whomJa("explain", why.smallest.ids, why.heldBy.ids),
      why.repair === null
        ? "ほかの操作を外しても空きはできない。"
        : whomJa("without", why.repair.ids),
      `${isFloor ? "出す" : "入れる"}のが ${why.admissibleIf.amountAtMost} 以下${startJa(why)}なら通る。`,
    ],
  ];
}

function propertyJa(why: PropertyWhy): readonly Sentence[] {
  return [
    [
      strong(inJapanese(why.property)),
      why.with.length === 0
        ? "。この操作だけで破れる。"
        : `。${listedJa(why.with)} と合わせて、どの順に並べても、途中のどこかで破れる。`,
      whomJa("explain", why.smallest?.ids, why.with),
      orderJa(why.repair?.ids),
    ],
  ];
}

const changesJa = { takes: "出す", adds: "入れる", moves: "動かす" } as const;

function rangeJa({
  admittedIff: range,
  effects,
}: Extract<AdmissionOperation, { readonly verdict: "deferred" }>): readonly Sentence[] {
  if (range === undefined) return [];
  const { amountAtLeast, amountAtMost, given } = range;
  const { verb, preposition, key } = changeOf(effects);
  const where = key === undefined ? "" : `${key} ${preposition === "from" ? "から" : "に"}`;
  const change = `${where}${changesJa[verb]}`;
  const rest = given === "the batch" ? "" : "ほかの受理を変えなければ、";
  const isAny = endsOf(range)?.length === 0;
  const least =
    amountAtLeast === null || BigInt(amountAtLeast) <= 0n ? [] : [`${amountAtLeast} 以上`];
  const ends = [...least, ...(amountAtMost === null ? [] : [`${amountAtMost} 以下`])];
  const said = isAny
    ? `${change}額がいくらでも`
    : `${change}額が ${ends.join("かつ ")}のときに限り`;
  return [[`${rest}${said}受理される。`]];
}

function becauseJa({
  reason,
  about,
}: Extract<AdmissionOperation, { readonly verdict: "inconclusive" }>): string {
  switch (reason) {
    case "unclassified write":
      return `ハンドラー ${about.operation} は状態を書き換えうるのに、仕様にその行がない。この状態については判定できない。`;
    case "no implementing write":
      return `仕様には ${about.operation} の行があるのに、ハンドラーは何も書かない。`;
    case "unknown key":
      return `キー ${listedJa(about.keys ?? [])} は存在しない。`;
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
export function replayJa({ status, orders, steps, subsets, drift }: Admission["replay"]): Sentence {
  if (drift !== null) {
    const { order, step, id, operation, key, expected, got, position } = drift;
    const at =
      position === null ? "" : `${position.path}:${position.line}:${position.column} を参照。`;
    return [
      strong("model drift"),
      id === null ? "。最初の操作より前に、" : `。「${orderNames[order]}」の ${step} ステップ目、`,
      ...(id === null ? [] : [strong(id), `（${operation}）のあとで、`]),
      strong(key),
      expected === null ? " は存在しないはずが、" : ` は ${expected} のはずが、`,
      got === null ? "なくなっていた。" : `${got} だった。`,
      at,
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
export function independenceJa({ keys }: Pick<Admission, "keys">): readonly Sentence[] {
  return dependences(keys).map(({ key, initial, initialAtLeast, initialAtMost }) => {
    const ends = [
      ...(initialAtLeast === null ? [] : [`${initialAtLeast} 以上`]),
      ...(initialAtMost === null ? [] : [`${initialAtMost} 以下`]),
    ];
    return [
      `バッチの全件を、どの順でも ${key} の限度の内で書けるのは、${key} が ${ends.join("かつ ")}で始まるときに限る。実際の始まりは ${initial}。`,
    ];
  });
}

function heldJa({ heldBy }: BoundWhy): string {
  if (heldBy.upTo === 0) return "、まだ誰も押さえておらず";
  const holders = heldBy.ids === undefined ? `ほかの ${heldBy.upTo} 件` : listedJa(heldBy.ids);
  return heldBy.side === "debits"
    ? ` ${heldBy.total} は ${holders} が押さえていて`
    : ` ${holders} の ${heldBy.total} が入りうるので`;
}

function whomJa(
  part: "explain" | "without",
  ids: readonly string[] | undefined,
  all?: readonly string[],
): string {
  if (ids === undefined || ids.length === 0) return "";
  if (part === "without") return `${listedJa(ids)} がなければ通る。`;
  if (all !== undefined && all.length === ids.length) return "";
  return `${listedJa(ids)} だけで説明がつく。`;
}

function orderJa(ids: readonly string[] | undefined): string {
  return ids === undefined || ids.length === 0 ? "" : `${listedJa(ids)} がなければ並べ方がある。`;
}

function startJa({ admissibleIf }: BoundWhy): string {
  if (admissibleIf.depositAtLeast !== undefined) {
    return `か、始めの残高があと ${admissibleIf.depositAtLeast} 多い`;
  }
  if (admissibleIf.withdrawalAtLeast !== undefined) {
    return `か、始めの残高があと ${admissibleIf.withdrawalAtLeast} 少ない`;
  }
  return "";
}

function listedJa(ids: readonly string[]): string {
  return ids.join("、");
}
