import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { withoutRepeatedRange } from "@receipts/formats/solver/repeated-range.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";
import {
  describeIndependence,
  describeReplay,
  explainVerdict,
  summarizeDeferral,
} from "./admission-explanations.ts";
import { messages as chartMessages } from "./escrow-chart.ts";

const messages = {
  /** Translates a name that appears in the solver's result. English names need no translation. */
  translateName: (name: string): string => name,
  verdicts: {
    admitted: "admitted",
    deferred: "deferred",
    inconclusive: "inconclusive",
    refused: "refused",
  },
  table: "Operations in arrival order, with their verdicts",
  operation: "Operation",
  verdict: "Verdict",
  fields: { source: "from", target: "to", amount: "amount", input: "input" },
  formatList: joinWithAnd,
  explainVerdict: (operation: AdmissionOperation, admission: Pick<Admission, "replay">) =>
    explainVerdict(withoutRepeatedRange(operation), admission),
  summarizeDeferral,
  independence: describeIndependence,
  replay: describeReplay,
  bands: {
    ...chartMessages,
    caption:
      "Each band is an account’s escrow interval: the range that its balance can reach in any order of the admitted transfers. The thick line marks the initial balance, with debits to its left and credits to its right. A dashed line is a deferred transfer, and its red end is the headroom that the transfer lacks.",
    asTable: "View as a table",
    key: "account",
    initial: "initial",
    low: "lowest",
    high: "highest",
    final: "final",
    limits: "bounds",
    atLeast: (name: string, limit: string) => `${name}: at least ${limit}`,
    atMost: (name: string, limit: string) => `${name}: at most ${limit}`,
  },
  // Each of these labels follows a number.
  rounds: {
    serial: "write rounds, one operation at a time",
    escrow: "write round for the admitted set",
    admitted: "admitted, safe in every order",
    bestAnyOrder: "in the largest set that is safe in every order",
    bestAnyOrderUpperBound: "is an upper bound for a set that is safe in every order",
    arrivalOrder: "succeed serially, in arrival order",
    bestFixedOrder: "succeed in the best fixed order",
    bestFixedOrderUpperBound: "is an upper bound for the best fixed order",
  },
  witness: {
    property: "Invariant",
    reads: "reads",
    candidates: "Operations that affect it",
    admitted: "Admitted",
    safeOrder: "Safe order",
    safeOrders: "Safe orders",
    orderCount: (safe: string, all: string) => `${safe} of ${all}`,
    bound: "Search bound",
    none: "none",
    tooLarge: "inconclusive: the component exceeds the search bound",
  },
};

export type AdmissionMessages = typeof messages;

export const admissionMessages = withFallback(messages, importTranslations("admission"));
