import type { Admission, ModelDrift } from "@receipts/formats/solver/admission.ts";
import type { Lesson } from "../../islands/workbench/lesson.ts";
import type { InputChange } from "../../islands/workbench/texts.ts";
import { importTranslations } from "../catalogues.ts";
import { mapLanguages, withFallback } from "../fallback.ts";
import { editingMessages } from "./editing.ts";

/** The number of operations with each verdict. The page mentions refused operations only if there are any. */
type VerdictCounts = Readonly<Record<"admitted" | "deferred" | "inconclusive" | "refused", number>>;

const changeLabels: Readonly<Record<InputChange, string>> = {
  batch: "the batch",
  spec: "the spec",
  policy: "the spec",
  handlers: "the handlers",
  ledger: "the ledger",
  generated: "the batch",
  "search bound": "the search bound",
};

const messages = {
  presetGroup: "Presets",
  presets: {
    hot: "Hot account",
    parity: "Parity",
    "credit-twice": "Credit twice",
    "drop-the-debit": "Drop the debit",
    "delete-the-guard": "Delete the guard",
  },
  reset: "Reset",
  // What to do next, in each preset.
  hints: {
    none: "Drag a slider or try a preset. Select a transfer below to see why it is admitted or deferred.",
    hot: "Transfers to D compete for the headroom below its cap. Drag the share down and up.",
    parity: "D must also stay even, so the solver searches for a safe order. Try an even amount.",
    "credit-twice":
      "The handler now adds the amount twice. Select “Edit the rules” to see the line.",
    "drop-the-debit":
      "The handler no longer subtracts the amount. Select “Edit the rules” to see the line.",
    "delete-the-guard":
      "The handler no longer checks the bounds. Drag a slider to try to overdraw an account.",
  },
  transfers: "Transfers in arrival order",
  amount: (id: string) => `Amount of ${id}`,
  sampleBatch: "drag to generate a batch",
  editedBatch: "drag to replace your batch",
  chartTitle: "Bands show how far each balance can move from its initial value.",
  legend: {
    admitted: "admitted",
    holder: "admitted, in the way",
    excess: "deferred",
    expected: "the spec’s balance",
    actual: "the handler’s balance",
  },
  // Notes below a band.
  deferredCount: (count: number) => `${count} deferred`,
  withOthers: (note: string, count: number) => `${note} (+${count} more)`,
  noSafeOrder: (id: string) => `${id}: no safe order`,
  driftLabel: (id: string | null, expected: string | null, actual: string | null) =>
    `${id ?? "start"}: ${actual ?? "missing"}, not ${expected ?? "missing"}`,
  diverges: "diverges",
  // The explanation of the selected transfer. Each sentence after the first starts with its separator.
  admitted: (id: string, order: string | undefined) =>
    order === undefined
      ? `${id} is admitted: every balance stays within its bounds in any order.`
      : `${id} is admitted, in the safe order ${order}.`,
  deferred: (id: string) => `${id} is deferred.`,
  needs: {
    debits: (key: string, need: string, headroom: string) =>
      ` It takes ${need} from ${key}, which has a headroom of ${headroom} above its floor.`,
    credits: (key: string, need: string, headroom: string) =>
      ` It adds ${need} to ${key}, which has a headroom of ${headroom} below its cap.`,
  },
  takenBy: (holders: string, total: string) => ` The other ${total} went to ${holders}.`,
  holderCount: (count: number) => `${count} admitted transfers`,
  violates: (invariant: string) =>
    ` With the admitted transfers, it would violate ${invariant} in every order.`,
  // A headline, and its explanation.
  lessons: {
    "guard not needed": [
      "The guard was not needed.",
      " The solver admits only transfers that stay within the bounds in every order, so the guard would have passed each of them. Deferred transfers never reach the handler. Code that calls the handler without the solver still needs the guard.",
    ],
    "within search bound": [
      "This search is within its bound.",
      " The search doubles with each transfer that affects the invariant. To exceed the bound, drag the hot-account share to the right, or lower the search bound in Settings.",
    ],
    "beyond search bound": [
      "The search bound is exceeded.",
      " Too many transfers affect the invariant, and the solver does not guess. To get verdicts, drag the hot-account share to the left, or raise the search bound in Settings.",
    ],
    "beyond any search bound": [
      "The search bound is exceeded.",
      " Too many transfers affect the invariant, even for the highest bound, and the solver does not guess. To get verdicts, drag the hot-account share to the left, or use fewer operations.",
    ],
    "spec set aside": [
      "Your edited spec is set aside.",
      " The parity rule has a spec of its own. Turn the rule off in Settings to use yours again.",
    ],
    "policy set aside": [
      "Your edited parity spec is set aside.",
      " Turn the parity rule on in Settings to use it again.",
    ],
  } satisfies Record<Lesson, readonly [string, string]>,
  recorded: "The solver computed this result when the site was built.",
  settings: "Settings: batch, parity rule and search bound",
  details: "Details: verdicts, intervals and certificate",
  batch: "Batch",
  sample: "sample",
  generated: "generated",
  count: "operations",
  hotShare: "Hot-account share (D)",
  seed: "seed",
  traffic: "traffic",
  trafficPatterns: { payments: "payments to D", random: "both directions" },
  parity: "parity rule: D stays even",
  searchBound: "search bound",
  downloadSizes: (solverKilobytes: number, editorKilobytes: number) =>
    `Downloads, compressed: the solver (up to ${solverKilobytes} kB) when you point at the workbench or use it, and the editor (up to ${editorKilobytes} kB) when you open it.`,
  openEditor: "Edit the rules",
  closeEditor: "Close the editor",
  tabs: {
    batch: "Batch",
    spec: "Spec",
    policy: "Spec",
    handlers: "Handlers",
    ledger: "Ledger",
  },
  stopped: "Stopped before the solver finished, so there is no verdict.",
  // Shown if the solver itself fails to run.
  broken: (reason: string) => `The solver could not run, so there is no verdict: ${reason}`,
  outOfRange: (name: string, min: number, max: number) =>
    `${name}: enter an integer from ${min} to ${max}.`,
  counts: ({ admitted, deferred, inconclusive, refused }: VerdictCounts) =>
    `${admitted} admitted, ${deferred} deferred, ${inconclusive} inconclusive${refused > 0 ? `, ${refused} refused` : ""}.`,
  // The finding that follows the counts.
  rounds: ({ serial, escrow }: Admission["rounds"]) => {
    if (serial === 0) return "There is nothing to write.";
    if (serial === 1) return "The admitted transfer takes 1 round, serially or as a batch.";
    return `The ${serial} admitted transfers take ${serial} rounds serially, ${escrow} as a batch.`;
  },
  driftBadge: "model drift",
  driftSummary: ({ id, key, expected, got }: ModelDrift) =>
    `${id === null ? "Initially" : `After ${id}`}, ${key} should be ${expected ?? "missing"} and is ${got ?? "missing"}.`,
  elapsed: (milliseconds: string) => `Decided in ${milliseconds} ms.`,
  couldNotRun: "could not run",
  notComparedBadge: "not compared",
  notComparedText: (name: string) =>
    `The published ${name} could not be fetched, so this result was not compared with it.`,
  matchesBadge: "reproduced",
  matchesText: (name: string, bytes: number) =>
    `The output matches the published ${name} byte for byte (${bytes} bytes).`,
  differsBadge: "different",
  differsText: (name: string) =>
    `The inputs are unchanged, but the output differs from the published ${name}.`,
  outdatedBadge: "outdated",
  outdatedText: { running: "Deciding your change…", failed: "The current inputs have no result." },
  edited: "edited",
  changedInputs: (changes: readonly InputChange[]) =>
    `You changed ${[...new Set(changes.map((it) => changeLabels[it]))].join(", ")}.`,
  onlyDigestsDiffer:
    "Every verdict, interval and count matches the published result; only the input digests differ.",
  showLine: "Go to line",
  truncatedList: (visible: number, all: number) => `The first ${visible} of ${all} operations:`,
  accounts: "Summary by account",
  accountColumns: {
    key: "account",
    operations: "operations",
    admitted: "admitted",
    deferred: "deferred",
    inconclusive: "inconclusive",
    band: "escrow interval",
  },
  headings: {
    verdicts: "Verdicts",
    bands: "Escrow intervals",
    cost: "Write rounds and admitted operations",
    search: "Witness search",
  },
  certifying: "Verifying the certificate…",
  certificateHolds: (checked: number) =>
    `An independent checker verified the certificate: all ${checked} claims hold.`,
  certificateFails: (pointer: string, actual: string, expected: string) =>
    `The certificate is invalid at ${pointer}: found ${actual}, expected ${expected}.`,
  rerunOnly: "Claims that only a rerun can verify",
  save: "Download the result",
};

export type WorkbenchMessages = typeof messages;

const ownMessages = withFallback(messages, importTranslations("workbench"));

export const workbenchMessages = mapLanguages((language) => ({
  ...editingMessages[language],
  ...ownMessages[language],
}));
