import type { InputChange } from "../../islands/workbench/texts.ts";

/** The number of operations with each verdict. The page mentions refused operations only if there are any. */
type VerdictCounts = Readonly<Record<"admitted" | "deferred" | "inconclusive" | "refused", number>>;

const changeLabels: Readonly<Record<InputChange, string>> = {
  batch: "the batch",
  spec: "the spec",
  policy: "the spec",
  handlers: "the handlers",
  ledger: "the ledger",
  generated: "a generated batch",
  "search bound": "the search bound",
};

export const messages = {
  settings: "Settings",
  batch: "Batch",
  sample: "sample",
  generated: "generated",
  customBatch: "edited",
  generatorSettings: "Generator settings",
  count: "operations",
  hotShare: "hot-account share (D)",
  seed: "seed",
  traffic: "traffic",
  trafficPatterns: { payments: "payments to D", random: "both directions" },
  parity: "parity policy: D stays even",
  searchBound: "search bound",
  edits: "Handler edits",
  edit: {
    "credit-twice": "Credit twice",
    "drop-the-debit": "Drop the debit",
    "delete-the-guard": "Delete the guard",
  },
  reset: "Reset edits",
  downloadSizes: (solverKilobytes: number, editorKilobytes: number) =>
    `Downloads, compressed: the solver (up to ${solverKilobytes} kB) when you scroll here, and the editor (up to ${editorKilobytes} kB) when you open it or choose a handler edit.`,
  run: "Decide",
  openEditor: "Open the editor",
  closeEditor: "Close the editor",
  tabs: {
    batch: "Batch",
    spec: "Spec",
    policy: "Spec",
    handlers: "Handlers",
    ledger: "Ledger",
  },
  fetching: "Fetching the published files…",
  stages: {
    compile: "Compiling the sources…",
    read: "Reading the batch…",
    decide: "Deciding…",
    replay: "Replaying the admitted operations…",
    result: "Writing the result…",
  },
  stopped: "Stopped before the solver finished, so there is no verdict.",
  // Shown if the solver itself fails to run.
  broken: (reason: string) =>
    `The solver could not run in this browser, so there is no verdict: ${reason}`,
  editorLoadFailed: (reason: string) => `The editor could not be loaded: ${reason}`,
  outOfRange: (name: string, min: number, max: number) =>
    `${name}: enter an integer from ${min} to ${max}.`,
  counts: ({ admitted, deferred, inconclusive, refused }: VerdictCounts) =>
    `${admitted} admitted, ${deferred} deferred, ${inconclusive} inconclusive${refused > 0 ? `, ${refused} refused` : ""}.`,
  elapsed: (milliseconds: string) => `Decided in ${milliseconds} ms.`,
  couldNotRun: "could not run",
  matchesBadge: "reproduced",
  matchesText: (name: string, bytes: number) =>
    `The output matches the published ${name} byte for byte (${bytes} bytes).`,
  differsBadge: "different",
  differsText: (name: string) =>
    `The inputs are unchanged, but the output differs from the published ${name}.`,
  outdatedBadge: "outdated",
  outdatedText: "You have changed the inputs since this result. Select Decide to update it.",
  edited: "edited",
  changedInputs: (changes: readonly InputChange[]) =>
    `You changed: ${[...new Set(changes.map((it) => changeLabels[it]))].join(", ")}.`,
  onlyDigestsDiffer:
    "Every verdict, interval and count matches the published result; only the input digests differ.",
  firstDifference: (pointer: string, before: string, after: string) =>
    `First difference at ${pointer}: published ${before}, here ${after}.`,
  absent: "nothing",
  showLine: "Go to line",
  truncatedList: (visible: number, all: number) => `The first ${visible} of ${all} operations:`,
  accounts: "Summary by account",
  accountColumns: {
    key: "account",
    operations: "operations",
    admitted: "admitted",
    deferred: "deferred",
    // The number of operations that were deferred because of this account.
    turnedAway: "deferred by this account",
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
