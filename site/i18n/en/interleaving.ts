import type { InterleavingProperty } from "@receipts/formats/solver/interleaving.ts";
import type { ConnectionConflict } from "@receipts/formats/solver/open-transactions.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

type PropertyExpectation = Pick<InterleavingProperty, "expect" | "moment">;

const messages = {
  /** Translates a name that appears in the model. English names need no translation. */
  translateName: (name: string): string => name,
  verdicts: { holds: "holds", violated: "violated", inconclusive: "inconclusive" },
  properties: "Properties, and the number of interleavings that violate or reach each one",
  property: "Property",
  expectation: ({ expect, moment }: PropertyExpectation): string => {
    if (expect === "sometimes") return "must be reachable";
    return moment === "end" ? "must hold at the end" : "must hold after every step";
  },
  verdict: "Verdict",
  countSummary: ({ expect }: PropertyExpectation, count: string, all: string) =>
    expect === "always" ? `violated in ${count} of ${all}` : `reached in ${count} of ${all}`,
  notCounted: "not counted",
  interleavings: "Interleavings",
  explored: (all: string, states: number, steps: number) =>
    `The checker explored all ${all} interleavings: ${states} states and ${steps} steps.`,
  stoppedAt: (bound: number) =>
    `The checker stopped after ${bound} steps, before exploring every interleaving.`,
  notExplored: "Nothing was explored, because a property is false in the initial state.",
  // The caption of an interleaving, depending on whether it violates a property or shows that one is reachable.
  shows: {
    violation: (property: string, preemptions: number, steps: number) =>
      `This interleaving violates “${property}” with the fewest preemptions (${preemptions}) and steps (${steps}).`,
    witness: (property: string, preemptions: number, steps: number) =>
      `This interleaving reaches “${property}” with the fewest preemptions (${preemptions}) and steps (${steps}).`,
  },
  lanes: "Timeline with one lane per operation",
  // The labels of a step's box in the timeline. A cell is a shared variable of the model.
  box: {
    reads: (cell: string, value: string) => `reads ${cell}: ${value}`,
    changes: (cell: string, before: string, after: string) => `${cell} ${before} → ${after}`,
    adds: (cell: string, items: string) => `${cell} + ${items}`,
    removes: (cell: string, items: string) => `${cell} − ${items}`,
    waits: "blocked",
  },
  table: "The same interleaving as a table, with the state after each step",
  step: "Step",
  before: "start",
  action: "Action",
  initialState: "initial state",
  reads: (cells: readonly string[]) => `reads ${cells.join(", ")}`,
  writes: (cells: readonly string[]) => `writes ${cells.join(", ")}`,
  cellValue: (cell: string, value: string) => `${cell} = ${value}`,
  noSharedState: "touches no shared state",
  preempts: (operation: string) => `preempts ${operation}`,
  waits: (operation: string) => `${operation} is blocked`,
  violates: (property: string) => `violates “${property}”`,
  reaches: (property: string) => `reaches “${property}”`,
  separator: "; ",
  server: "PostgreSQL",
  matchesModel: "matches the model",
  differingValue: (cell: string, value: string) => `${cell}: ${value}`,
  differs: "differs",
  compared: (cells: readonly string[]) =>
    `PostgreSQL ran the same interleaving, with one connection per operation. After each step, its tables (${cells.join(", ")}) were compared with the model.`,
  serverRun: "PostgreSQL run",
  runOnPglite: (size: string) => `Run it on PostgreSQL in this tab (loads ${size} once)`,
  pgliteName: "PGlite",
  pgliteMatches: (comparedSteps: number, all: number) =>
    comparedSteps === all
      ? `PostgreSQL in this tab (PGlite) matched the model after all ${all} steps.`
      : `PostgreSQL in this tab (PGlite) matched the model after ${comparedSteps} of ${all} steps. The other steps leave a transaction open, so they could not be compared.`,
  pgliteDiffers: (detail: string) =>
    `PostgreSQL in this tab (PGlite) differs from the model: ${detail}.`,
  needsTwoConnections: ({ step, operation, openOperation }: ConnectionConflict) =>
    `This interleaving needs two connections, and PGlite has only one: at step ${step}, “${operation}” begins while the transaction of “${openOperation}” is still open.`,
  withoutServer: "This scenario has no SQL, so it was not run on a database.",
  previous: "Previous",
  next: "Next",
  slider: "Current step",
  position: (step: number, total: number) => `Step ${step} of ${total}`,
  announcement: (step: number, total: number, detail: string) =>
    `Step ${step} of ${total}: ${detail}`,
};

export type InterleavingMessages = typeof messages;

export const interleavingMessages = withFallback(messages, importTranslations("interleaving"));
