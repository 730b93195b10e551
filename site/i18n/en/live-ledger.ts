import type { Feed } from "@receipts/formats/ledger/feed.ts";
import type { CorruptionName, TamperingName } from "../../islands/live-ledger/corruptions.ts";
import type { TourStepName } from "../../islands/live-ledger/steps.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  snapshotMatches: (bytes: number) =>
    `This tab’s ledger matches the published book.json byte for byte (${bytes} bytes).`,
  snapshotDiffers: "This tab’s ledger differs from the published book.json.",
  snapshotUnavailable: "The published book.json could not be fetched, so nothing was compared.",
  replayFailed:
    "Your earlier steps could not be replayed, perhaps because the site has changed. The ledger has been reset.",
  truncated: (text: string, length: number) => `${text}… (${length} characters)`,
  publishedPreview: "While PostgreSQL starts, here is the published ledger:",
  opened: "PostgreSQL is running in this tab.",
  reproduced: "reproduced",
  // The verdicts of a verification.
  good: "clean",
  bad: "problems found",
  asPredicted: "as predicted",
  notAsPredicted: "not as predicted",
  refused: "rejected",
  done: "done",
  working: "Working…",
  databaseRestarted: (message: string) =>
    `The database stopped: ${message}. It was restarted, and your steps were replayed.`,
  databaseLost: (message: string) => `The database stopped and could not be restarted: ${message}`,
  unexpectedError: (message: string) => `Unexpected error: ${message}`,
  timedOut: (seconds: number) => `timed out after ${seconds} seconds`,
  stoppedByReader: "you stopped it",
  program: "evenly:",
  database: "PostgreSQL:",
  hint: "Hint:",
  statementAccepted: "The database accepted the statement.",

  tourTitle: "Things to try",
  tourIntro: "Run the steps in order. Each one predicts its outcome, then shows what happened.",
  moreSteps: (count: number) => `${count} more steps: expenses, payments and safeguards`,
  runStepFirst: (step: number) => `Run step ${step} first.`,

  // The steps of the guided tour.
  steps: {
    drift: {
      title: "Break it: edit a balance",
      action: "Edit and verify",
      prediction:
        "You own the database, so nothing stops you. But the verifier adds up the postings, the amounts paid and owed, and reports the difference.",
    },
    heal: {
      title: "Repair it: rebuild the balances",
      action: "Rebuild and verify",
      prediction:
        "A balance is only a sum of postings. The rebuild corrects one row, and verification passes.",
    },
    forge: {
      title: "Hide it better: forge a journal",
      action: "Forge and verify",
      prediction:
        "You disable the triggers, move money between two postings of one expense, and adjust the balances. Every sum is correct, but the journal no longer matches its digest or its event, and the verifier reports both.",
    },
    remains: {
      title: "A rebuild can’t repair history",
      action: "Rebuild again",
      prediction:
        "The rebuild changes nothing, and the findings remain. It recomputes only balances, never postings.",
    },
    spend: {
      title: "Asha and Jonas pay for dinner together",
      action: "Record the dinner",
      prediction:
        "The ledger appends one journal: two postings for the payers and three for the shares. They sum to zero.",
    },
    amend: {
      title: "The bill was misread",
      action: "Amend the expense",
      prediction:
        "Nothing is updated. The ledger appends two journals: a reversal of the first version, and the new version.",
    },
    remove: {
      title: "Dinner was on the house",
      action: "Delete the expense",
      prediction:
        "Another journal reverses the second version, and the balances return to their earlier values.",
    },
    settle: {
      title: "Jonas pays Mika 1,000 yen",
      action: "Record the payment",
      prediction: "The ledger appends a journal with two postings. Only those two balances change.",
    },
    unsettle: {
      title: "The transfer bounced",
      action: "Reverse the transfer",
      prediction: "The ledger appends a journal that negates each posting of the payment.",
    },
    forgive: {
      title: "Mika forgives 500 yen of Jonas’s debt",
      action: "Write off 500 yen",
      prediction:
        "The amounts look like a payment, but the journal type is WRITE_OFF. The activity feed shows that no money moved.",
    },
    rewrite: {
      title: "The application tries to update a posting",
      action: "Update as the application",
      prediction:
        "PostgreSQL returns “permission denied”: the application’s role lacks the privilege.",
    },
    force: {
      title: "The table owner tries the same update",
      action: "Update as the owner",
      prediction: "The owner has the privilege, but a trigger rejects the update.",
    },
  } satisfies Record<TourStepName, Readonly<Record<"title" | "action" | "prediction", string>>>,

  record: "Record your own events",
  expense: "Expense",
  description: "Description",
  date: "Date",
  currency: "Currency",
  mode: "Split",
  modes: {
    equal: "equally",
    exact: "by exact amounts",
    shares: "by shares",
    percent: "by percentage",
    adjustments: "equally, with adjustments",
  },
  rounding:
    "Shares are rounded down or up and add up. The chance of rounding up equals the fraction, so shares are exact on average.",
  // The column heading for each way of splitting an expense.
  parts: {
    equal: "Included",
    exact: "Amount owed",
    shares: "Shares",
    percent: "Percent",
    adjustments: "Adjustment",
  },
  member: "Member",
  paid: "Paid",
  memberField: (name: string, field: string) => `${name}: ${field}`,
  add: "Add the expense",
  amendTo: (version: number) => `Save as version ${version}`,
  newExpense: "Start a new expense",
  amendTitle: "Amend an expense",
  expenseToChange: "Expense to change",
  load: "Edit in the form",
  delete: "Delete",
  none: "none",
  choose: "Choose…",
  version: (title: string, amount: string, version: number) =>
    `${title}, ${amount} (version ${version})`,
  transfer: "Payment or write-off",
  from: "Debtor",
  to: "Creditor",
  amount: "Amount",
  pay: "Record a payment",
  writeOff: "Write off the debt",
  payment: "Payment to reverse",
  paymentLabel: (from: string, to: string, amount: string) => `${from} to ${to}, ${amount}`,
  reversePayment: "Reverse the payment",
  newMember: "New member",
  name: "Name",
  join: "Add the member",
  joined: (name: string) => `${name} is now a member. No money moved, so there is no journal.`,
  relay: "Relay",
  autoRelay: "Deliver events immediately",
  deliver: "Deliver pending events",
  deliveredCount: (count: number) =>
    count === 0 ? "No events were pending." : `Events delivered: ${count}.`,
  noExpense: "Choose an expense first.",
  noPayment: "Choose a payment first.",
  // The reasons for rejecting a form. `field` is the label of a field or a column.
  problems: {
    empty: (field: string) => `Fill in “${field}”.`,
    emptyColumn: (field: string) => `Fill in “${field}” for at least one member.`,
    nobodyIncluded: (field: string) => `Select at least one member under “${field}”.`,
    label: (field: string) =>
      `“${field}” can have at most 200 characters, of which one must be visible, and no tabs or other control characters.`,
    date: (field: string) => `“${field}” needs a day, a month and a four-digit year.`,
    nameTaken: (name: string) => `“${name}” looks like the name of a member. Choose another name.`,
    amount: (name: string, text: string, currency: string, exponent: number) =>
      `${name}: “${text}” is not a valid ${currency} amount. Enter ${exponent === 0 ? "a whole number, such as 1200" : `a number with at most ${exponent} decimal places, such as 12.5`}.`,
    ambiguous: (name: string, text: string) =>
      `${name}: “${text}” has two readings. Enter it without a thousands separator, and with a point before any decimals.`,
    aboveDebt: (debtor: string, creditor: string, limit: string) =>
      `The balances of ${debtor} and ${creditor} allow a write-off of at most ${limit}. Enter a smaller amount.`,
    noDebt: (debtor: string, creditor: string, currency: string) =>
      `By their balances, ${debtor} owes ${creditor} nothing in ${currency}. Choose other members or another currency.`,
    pendingEvents: (button: string) =>
      `The balances do not include the pending events, which may have changed this debt. Press “${button}” first.`,
    tooLarge: (name: string) =>
      `${name}: the amount is too large for the ledger. Enter a smaller one.`,
    shares: (name: string, text: string) =>
      `${name}: “${text}” is not a number of shares. Enter a number such as 2 or 0.5.`,
    percent: (name: string, text: string) =>
      `${name}: “${text}” is not a valid percentage. Enter a number with at most 6 decimal places, such as 33.3.`,
    sameMember: (name: string) =>
      `${name} is both the debtor and the creditor. Choose two different members.`,
    notPositive: (field: string) => `“${field}” must be more than zero.`,
    zeroSum: (field: string) => `The numbers under “${field}” add up to zero. Change one of them.`,
    percentSum: (sum: string) => `The percentages add up to ${sum}. They must add up to 100.`,
    exactSum: (sum: string, total: string) =>
      `The amounts owed add up to ${sum}. They must add up to the ${total} that was paid.`,
    wrongSign: (name: string, part: string, total: string) =>
      `${name}’s part would be ${part} of ${total}. Each part must have the same sign as the total.`,
    formerCurrency: (currency: string, month: string) =>
      `${currency} was withdrawn in ${month}. Choose another currency or an earlier date.`,
    outdated:
      "This expense was changed or deleted after you loaded it. Load it again, or start a new expense.",
  },
  eventNotApplied:
    "The event was recorded, but the relay could not append its journal. The outbox shows its state.",
  eventPending: (amount: string | undefined) =>
    `The event${amount === undefined ? "" : ` for ${amount}`} is in the outbox. The relay has not delivered it, so there is no journal yet.`,
  duplicateEvent: "The ledger already has this idempotency key, so nothing was appended.",
  show: "Show",
  appended: (
    sequence: number,
    { kind, title, amount }: Readonly<Record<"kind" | "title" | "amount", string>>,
    lines: number,
  ) =>
    `Appended journal ${sequence}: ${kind}${title === "" ? "" : ` “${title}”`}, ${amount}, ${lines} postings.`,

  tamper: "Try to rewrite history",
  tamperIntro:
    "Each button runs one transaction against the real tables. PostgreSQL rejects all of them.",
  tamperings: {
    update: "The application updates an amount",
    delete: "The application deletes a journal",
    truncate: "The application truncates the outbox",
    unguard: "The application disables a trigger",
    unbalanced: "The application appends an unbalanced journal",
    late: "The application adds a posting to an old journal",
    owner: "The owner updates an amount",
  } satisfies Record<TamperingName, string>,

  corruptTitle: "Corrupt it as the owner",
  corruptIntro:
    "The owner can disable every safeguard in the database, but the verifier still detects these changes. Corrupt something, then verify.",
  corruptions: {
    balance: "Edit a balance",
    balances: "Delete all balances",
    amount: "Double one posting",
    posting: "Delete a posting",
    forged: "Forge an unbalanced journal",
    middle: "Delete a journal from the middle",
    moved: "Move money inside a journal, keeping the sums",
    chain: "Break the hash chain",
    guard: "Leave a trigger disabled",
    grant: "Let the application update postings",
  } satisfies Record<CorruptionName, string>,
  // What each corruption changed.
  corrupted: {
    balance: (name: string, before: string, after: string) =>
      `${name}’s balance went from ${before} to ${after}. No posting changed.`,
    balances: "Every balance was deleted. No posting changed.",
    amount: (journal: number) => `The first posting of journal ${journal} was doubled.`,
    posting: (journal: number) => `The last posting of journal ${journal} was deleted.`,
    forged: (journal: number) =>
      `Journal ${journal} was appended: a payment of 5,000 JPY, of which only 500 JPY arrive.`,
    middle: (journal: number) => `Journal ${journal} and its postings were deleted.`,
    moved: (journal: number) =>
      `Money was moved between the shares of journal ${journal}, and the stored balances were adjusted to match.`,
    chain: (journal: number) => `Journal ${journal} now has a made-up digest in the hash chain.`,
    guard: "The trigger that rejects changes to journals is now disabled.",
    grant: "The application’s role now has the privileges to update and delete postings.",
  },
  nothingToCorrupt: "Nothing changed, because the earlier steps left no rows that suit this one.",
  verify: "Verify the ledger",
  rebuild: "Rebuild the balances",
  clean: "No problems found.",
  failedChecks: (count: number) => `Failed checks: ${count}.`,
  repaired: "The balances match the postings again.",
  notRepaired:
    "A rebuild recomputes balances from postings. It cannot repair postings, journals, triggers or privileges. On a server you would restore a backup; here, under “Undo and reset”, undo the step that did the damage, and any later ones.",

  forgery: {
    title: "Forge the whole hash chain",
    intro:
      "Press the buttons in order. A forgery with a matching event and a recomputed chain passes verification, unless someone saved the chain’s earlier head outside the database. That copy is called an anchor.",
    saveAnchor: "Save the head as an anchor",
    anchorSaved: (sequence: number) =>
      `Until you reload or start over, this page keeps the digest of journal ${sequence} outside the database:`,
    move: "Move money between two shares",
    moved:
      "Two postings and their balances were changed. The event and the digests are still the old ones.",
    recompute: "Rewrite the event and the hash chain",
    recomputed:
      "The event now has the forged shares, and every digest was recomputed from the current postings.",
    nothingForged: (button: string) =>
      `Nothing is forged that needs hiding: every expense matches its digest. Press “${button}” first.`,
    verify: "Verify without the anchor",
    verifyWithAnchor: "Verify against the anchor",
    notChecked: "not checked",
    noAnchor: "There is no anchor. It can only expose changes that are made after you save it.",
  },

  console: "SQL console",
  consoleIntro: (seconds: number) =>
    `Runs one statement as the application’s role, in a read-only transaction. Try to escape it. If a statement takes more than ${seconds} seconds, the page restarts the database and replays your steps.`,
  writeElsewhere: (button: string, section: string) =>
    `This console only reads. To try a write, press “${button}” under “${section}”.`,
  statement: "SQL statement",
  runQuery: "Run",
  stop: "Stop",
  examples: "Examples",
  rows: (visible: number, all: number) =>
    visible === all ? `Rows: ${all}.` : `Rows: ${all} (showing the first ${visible}).`,
  noRows: "The query returned no rows.",
  nullValue: "null",

  undoTitle: "Undo and reset",
  undoIntro:
    "This tab saves your steps and replays them on a fresh database after a reload. Nothing is uploaded, and closing the tab discards them.",
  savedSteps: (count: number) => `Saved steps: ${count}.`,
  saveProblems: {
    blocked: (_: number) =>
      "The browser did not let this tab save your latest steps. They will be lost if you reload or leave the page.",
    limit: (count: number) =>
      `This tab saves only the first ${count} steps. The later ones will be lost if you reload or leave the page.`,
  },
  undo: "Undo the last step",
  undoStep: (step: string) => `Undo “${step}”`,
  forgeJournal: "Forge a journal",
  reset: "Start over",
  undone: (step: string) =>
    `“${step}” was undone. The other steps were replayed on a fresh database.`,
  nothingToUndo: "There is nothing to undo.",
  resetDone: "The ledger was reset to its initial state.",

  ledger: "Current ledger",
  balances: "Balances",
  sum: "Sum",
  journals: "Journals, in the order of recording",
  reversedBy: (sequence: number) => `reversed by journal ${sequence}`,
  outbox: "Outbox and relay",
  event: "Event",
  transaction: "Transaction",
  state: "State",
  journalsColumn: "Journals",
  states: {
    undelivered: "pending",
    delivered: "delivered",
    waiting: "waiting for an earlier version",
    parked: "parked",
  },
  backlog: (undelivered: number, waiting: number, parked: number) =>
    `Pending: ${undelivered}. Waiting: ${waiting}. Parked: ${parked}.`,
  watermark: (id: string) =>
    `The watermark is ${id}: every transaction with a lower ID has finished, so the relay can read its rows.`,
  feed: "Activity feed",
  /**
   * The language in which the ledger library (evenly) describes the entries of the activity feed. The library supports
   * only some of the site's languages.
   */
  feedLanguage: "en" as Feed["language"],
};

export type LiveLedgerMessages = typeof messages;

export const liveLedgerMessages = withFallback(messages, importTranslations("live-ledger"));
