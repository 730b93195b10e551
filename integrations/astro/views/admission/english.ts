import type {
  Admission,
  AdmissionOperation,
  BoundWhyTrace,
  PropertyWhyTrace,
} from "@receipts/formats/solver/admission.ts";
import {
  explainOperation,
  formatRangeLimits,
  formatUnits,
} from "@receipts/formats/solver/admission-messages.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { pluralize } from "@receipts/formats/text/plural.ts";
import { emphasise, type RichText, strong } from "@receipts/markup/rich-text.ts";
import type { Translate } from "../names.ts";
import { englishChartText } from "./chart-text.ts";

export type Deferred = Extract<AdmissionOperation, { readonly verdict: "deferred" }>;
export type Undecided = Extract<
  AdmissionOperation,
  { readonly verdict: "refused" | "inconclusive" }
>;
export type AdmissionText = ReturnType<typeof createEnglishText>;

/** Returns the English text of the admission views. */
export function createEnglishText(translateName: Translate) {
  return {
    translateName,
    verdicts: {
      admitted: "admitted",
      deferred: "deferred",
      inconclusive: "inconclusive",
      refused: "refused",
    },
    table: "Operations in arrival order, with their verdicts",
    operation: "Operation",
    verdict: "Verdict",
    fields: {
      source: "from",
      target: "to",
      amount: "amount",
      input: "input",
      operation: "type",
      effects: "changes",
    },
    formatList: joinWithAnd,
    summarizeDeferral: (operation: Deferred, scale: Admission["scale"]) =>
      summarizeDeferral(operation, scale, translateName),
    explainUndecided,
    bands: {
      ...englishChartText,
      caption:
        "Each band is an escrow interval: the range that a balance can reach in any order of the admitted operations. The thick line marks the initial balance, with debits to its left and credits to its right. A dashed line is a deferred operation, and its red end is the headroom that it lacks.",
      ownScales: "Each band has a scale of its own.",
      asTable: "View as a table",
      key: "key",
      initial: "initial",
      low: "lowest",
      high: "highest",
      final: "final",
      limits: "bounds",
      atLeast: (name: string, limit: string) => `${translateName(name)}: at least ${limit}`,
      atMost: (name: string, limit: string) => `${translateName(name)}: at most ${limit}`,
    },
    // Each of these labels follows a number.
    rounds: {
      serial: (count: number) =>
        `write ${pluralize(count, "round", "rounds")}, one operation at a time`,
      escrow: (count: number) =>
        `write ${pluralize(count, "round", "rounds")} for the admitted set`,
      admitted: "admitted, safe in every order",
      bestAnyOrder: "in the largest set that is safe in every order",
      bestAnyOrderUpperBound: "is an upper bound for a set that is safe in every order",
      arrivalOrder: (count: number) =>
        `${pluralize(count, "succeeds", "succeed")} serially, in arrival order`,
      bestFixedOrder: (count: number) =>
        `${pluralize(count, "succeeds", "succeed")} in the best fixed order`,
      bestFixedOrderUpperBound: "is an upper bound for the best fixed order",
    },
  };
}

/** Explains a refused or inconclusive operation with the sentences of the command line. */
export function explainUndecided(
  operation: Undecided,
  admission: Pick<Admission, "replay">,
): readonly RichText[] {
  const messages = explainOperation(operation, admission);
  return operation.verdict === "refused"
    ? [emphasise(messages.join(" "), [operation.rule])]
    : [
        [
          strong(operation.reason),
          messages.join(" ").replace(`${operation.id} is inconclusive`, ""),
        ],
      ];
}

/** Explains a deferral in one sentence: the invariants at risk, the operations in the way, and the amounts that fit. */
function summarizeDeferral(
  { id, why, admittedIff }: Deferred,
  scale: Admission["scale"],
  translate: Translate,
): RichText {
  const clauses = why.flatMap((trace, index) => [
    index === 0 ? " " : ", and ",
    ...("bound" in trace
      ? summarizeBound(trace, scale, translate)
      : summarizeProperty(trace, translate)),
  ]);
  const limits = (admittedIff && formatRangeLimits(admittedIff, scale)) ?? [];
  return [id, ...clauses, limits.length === 0 ? "." : `; ${joinWithAnd(limits)} would fit.`];
}

function summarizeBound(
  { bound, key, shortfall, heldBy, smallest }: BoundWhyTrace,
  scale: Admission["scale"],
  translate: Translate,
): RichText {
  const side = heldBy.side === "debits" ? "below its floor" : "over its cap";
  const holders = heldBy.ids === undefined ? `${heldBy.upTo} others` : joinWithAnd(heldBy.ids);
  const excess = `by ${formatUnits(shortfall, scale)}`;
  const withHolders =
    smallest.count === 0
      ? `even on its own, and ${excess} together with ${holders}`
      : `${excess} if it ran after ${holders}`;
  return [
    `would put ${key} ${side} (`,
    strong(translate(bound)),
    `) ${heldBy.upTo === 0 ? excess : withHolders}`,
  ];
}

function summarizeProperty(
  { property, with: others }: PropertyWhyTrace,
  translate: Translate,
): RichText {
  const context = others.length === 0 ? "on its own" : `in every order with ${joinWithAnd(others)}`;
  return ["violates ", strong(translate(property)), ` ${context}`];
}
