import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { withoutRepeatedRange } from "@receipts/formats/solver/repeated-range.ts";
import { describeIndependence, describeReplay, explainVerdict } from "./admission-explanations.ts";

export const messages = {
  /** Translates a name from the model. */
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
  list: (ids: readonly string[]) => joinList(ids, ", ", " and "),
  explainVerdict: (operation: AdmissionOperation, admission: Pick<Admission, "replay">) =>
    explainVerdict(withoutRepeatedRange(operation), admission),
  independence: describeIndependence,
  replay: describeReplay,
  bands: {
    title: "Escrow intervals",
    describe: (key: string, low: string, high: string, initial: string) =>
      `${key} starts at ${initial} and stays between ${low} and ${high} in every order.`,
    floor: (limit: string) => `floor ${limit}`,
    cap: (limit: string) => `cap ${limit}`,
    short: (id: string, shortfall: string) => `${id}: ${shortfall} short`,
    over: (id: string, shortfall: string) => `${id}: ${shortfall} over`,
    more: (count: number) => `and ${count} more deferred`,
    debits: (items: readonly string[]) => `debits: ${items.join(", ")}`,
    credits: (items: readonly string[]) => `credits: ${items.join(", ")}`,
    caption:
      "Each bar is an account’s escrow interval: the range that its balance can reach in any order of the admitted transfers. The thick line marks the initial balance. Dashed bars are deferred transfers, and show how far each would overshoot the bound.",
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
  rounds: {
    serial: "write rounds, one operation at a time",
    escrow: "write round for the admitted set",
    admitted: "admitted, safe in every order",
    best: "in the largest set that is safe in every order",
    bestAtMost: "is an upper bound for a set that is safe in every order",
    arrival: "succeed serially, in arrival order",
    fixed: "succeed in the best fixed order",
    fixedAtMost: "is an upper bound for the best fixed order",
  },
  witness: {
    property: "Invariant",
    reads: "reads",
    candidates: "Operations that affect it",
    admitted: "Admitted",
    order: "Safe order",
    orders: "Safe orders",
    orderCount: (safe: string, all: string) => `${safe} of ${all}`,
    bound: "Search bound",
    none: "none",
    tooLarge: "inconclusive: the component exceeds the search bound",
  },
};

export type AdmissionMessages = typeof messages;

function joinList(ids: readonly string[], comma: string, last: string): string {
  if (ids.length < 2) return ids.join("");
  return `${ids.slice(0, -1).join(comma)}${last}${ids.at(-1)}`;
}
