import type { SabotageName, Tampering } from "../islands/ledger-live/sabotage.ts";
import type { StepName } from "../islands/ledger-live/steps.ts";

export const en = {
  same: (bytes: number) =>
    `This tab wrote the same ${bytes} bytes as the published book.json, so the ledger starts like the one of this page.`,
  other: "This tab’s ledger differs from the published book.json.",
  unknown: "The page could not fetch the published book.json, so nothing was compared.",
  dropped:
    "This tab could not repeat your earlier steps, perhaps because the site has changed. The ledger starts again without them.",
  cut: (text: string, length: number) => `${text}… (${length} characters)`,
  published: "The published ledger, to read while PostgreSQL starts:",
  opened: "PostgreSQL is running in this tab.",
  equal: "same",
  good: "clean",
  bad: "found",
  yes: "as predicted",
  no: "not as predicted",
  refused: "refused",
  done: "done",
  working: "Working…",
  gone: (message: string) =>
    `The database stopped: ${message}. It was opened again, and your steps were repeated.`,
  lost: (message: string) => `The database stopped and could not be opened again: ${message}`,
  fault: (message: string) => `Something went wrong in this page: ${message}`,
  tooLong: (seconds: number) => `no answer within ${seconds} seconds`,
  byYou: "you stopped it",
  program: "The program says:",
  database: "The database says:",
  hint: "Hint:",
  wentThrough: "The database accepted it.",

  things: "Things to try",
  thingsIntro:
    "Press the buttons in order. Each one says what will happen, and afterwards what did.",
  press: "Do it",
  firstThat: (step: number) => `Do step ${step} first.`,

  steps: {
    spend: {
      title: "Asha and Jonas pay for dinner together",
      prediction:
        "The ledger adds one journal: two lines for who paid and three for who ate. They add up to zero.",
    },
    amend: {
      title: "Somebody misread the bill. Correct it",
      prediction:
        "The ledger changes nothing. It adds two journals: one reverses the first version, and one records the second.",
    },
    remove: {
      title: "It was the hotel’s treat. Delete it",
      prediction: "One more journal reverses the second version, and the balances are as before.",
    },
    settle: {
      title: "Jonas pays Mika 1,000 yen",
      prediction: "The ledger adds a journal of two lines. Only their two balances change.",
    },
    unsettle: {
      title: "The transfer bounced. Take it back",
      prediction: "The ledger adds a journal that reverses the payment line by line.",
    },
    forgive: {
      title: "Mika lets Jonas off 500 yen",
      prediction:
        "The amounts are those of a payment, but the journal has another kind. The feed says that no money moved.",
    },
    rewrite: {
      title: "The application tries to change a line",
      prediction: "PostgreSQL refuses, because the application’s role may not.",
    },
    force: {
      title: "The owner of the tables tries the same",
      prediction: "The owner has the right, and a trigger refuses.",
    },
    drift: {
      title: "The owner changes a balance",
      prediction:
        "No trigger guards this table, because the ledger can compute it again. The verifier names the balance and the difference.",
    },
    heal: {
      title: "Rebuild the balances",
      prediction: "The ledger corrects one row, and the verifier finds nothing.",
    },
    forge: {
      title: "The owner moves money inside a journal",
      prediction:
        "The owner switches the triggers off, changes two lines and the balances, and switches them on again. Every sum is right. The digest is not, and the verifier names the journal.",
    },
    remains: {
      title: "Rebuild once more",
      prediction:
        "There is nothing to correct, and the finding stays. The ledger cannot compute its history from anything else.",
    },
  } satisfies Record<StepName, { readonly title: string; readonly prediction: string }>,

  record: "Record something yourself",
  expense: "An expense",
  what: "What for",
  when: "Day",
  currency: "Currency",
  mode: "Shared",
  modes: {
    equal: "equally",
    exact: "by exact amounts",
    shares: "by shares",
    percent: "by percent",
    adjustments: "equally, with adjustments",
  },
  parts: {
    equal: "Shares it",
    exact: "Owes exactly",
    shares: "Shares (a whole number)",
    percent: "Percent",
    adjustments: "Owes this much more",
  },
  member: "Member",
  paid: "Paid",
  of: (name: string, what: string) => `${name}: ${what}`,
  add: "Add the expense",
  amendTo: (version: number) => `Amend it to version ${version}`,
  instead: "A new expense instead",
  correct: "Correct an expense",
  which: "Which expense",
  load: "Change it in the form",
  delete: "Delete it",
  none: "there is none",
  version: (title: string, amount: string, version: number) =>
    `${title}, ${amount} (version ${version})`,
  transfer: "A payment, or a debt forgiven",
  from: "Who owes",
  to: "Who is owed",
  amount: "Amount",
  pay: "Record a payment",
  letGo: "Forgive the debt",
  payment: "Which payment",
  paymentOf: (from: string, to: string, amount: string) => `${from} to ${to}, ${amount}`,
  takeBack: "Take it back",
  newMember: "Somebody joins",
  name: "Name",
  join: "Add the member",
  joined: (name: string) => `${name} is a member now. No money moved, so there is no journal.`,
  relay: "The relay",
  autoRelay: "delivers events at once",
  hand: "Deliver the outbox",
  handed: (count: number) =>
    count === 0 ? "There was nothing to deliver." : `Events delivered: ${count}.`,
  noAmount: (name: string, text: string, currency: string, exponent: number) =>
    `${name}: “${text}” is not an amount in ${currency}, which has ${exponent} decimals.`,
  waits: "The event is in the outbox. The relay has not delivered it, so there is no journal yet.",
  known: "The ledger has this already, so it added nothing.",
  show: "See it",
  appended: (sequence: number, kind: string, title: string, lines: number) =>
    `Added: journal ${sequence}, ${kind}${title === "" ? "" : ` “${title}”`}, ${lines} lines.`,

  tamper: "Try to rewrite history",
  tamperIntro:
    "Each button runs one transaction on the real tables. The database refuses them all.",
  tamperings: {
    update: "The application changes an amount",
    delete: "The application deletes a journal",
    truncate: "The application empties the outbox",
    unguard: "The application switches a guard off",
    unbalanced: "The application adds a journal that does not add up to zero",
    late: "The application adds a line to an old journal",
    owner: "The owner changes an amount",
  } satisfies Record<Tampering, string>,

  break: "Break it as its owner",
  breakIntro:
    "The owner can switch off every guard in the database, but the verifier still finds what changed. Break something, then verify.",
  sabotages: {
    balance: "Change a balance",
    balances: "Throw all balances away",
    amount: "Double one line of a journal",
    posting: "Delete a line",
    forged: "Forge a journal that does not add up to zero",
    middle: "Remove a journal from the middle",
    moved: "Move money inside a journal and keep the sums",
    chain: "Break the chain of digests",
    guard: "Leave a guard switched off",
    grant: "Let the application change postings",
  } satisfies Record<SabotageName, string>,
  broken: "Done. The ledger does not notice by itself: verify it.",
  verify: "Verify the ledger",
  rebuild: "Rebuild the balances",
  clean: "Nothing was found.",
  found: (count: number) => `Checks that found something: ${count}.`,
  healed: "The balances match the postings again.",
  unhealed:
    "A rebuild computes balances from postings. It cannot repair postings, journals or guards. On a server you would restore a backup. Here you can take the step back.",

  console: "Ask the database",
  consoleIntro: (seconds: number) =>
    `This runs one statement as the application’s role, in a transaction that may only read. Try to get out of it. If a statement takes more than ${seconds} seconds, the page ends the database and repeats your steps in a new one.`,
  statement: "SQL statement",
  ask: "Run it",
  stop: "Stop it",
  examples: "Examples",
  rows: (shown: number, all: number) =>
    shown === all ? `Rows: ${all}.` : `Rows: ${all}, the first ${shown} of them below.`,
  noRows: "The answer has no rows.",
  empty: "null",

  over: "Take back, start over",
  overIntro:
    "This tab keeps a list of your steps, and repeats them on a new database after a reload. It sends nothing anywhere, and forgets the steps when you close it.",
  kept: (count: number) => `Steps kept: ${count}.`,
  undo: "Take the last step back",
  reset: "Start over",
  undone: "The last step is gone. A new database repeated the others.",
  nothingToUndo: "There is no step to take back.",
  isReset: "The ledger is as it was when you opened it.",

  ledger: "The ledger now",
  balances: "Balances",
  sum: "Sum",
  journals: "Journals, the newest last",
  takenBackBy: (sequence: number) => `reversed by journal ${sequence}`,
  outbox: "Outbox and relay",
  event: "Event",
  transaction: "Transaction",
  state: "State",
  keys: "Journals",
  states: {
    undelivered: "in the outbox",
    delivered: "delivered",
    waiting: "waits for what it corrects",
    parked: "waits for a person",
  },
  behind: (undelivered: number, waiting: number, parked: number) =>
    `Not delivered: ${undelivered}. Waiting: ${waiting}. For a person: ${parked}.`,
  watermark: (id: string) =>
    `The relay reads rows with a transaction id below ${id}. Older transactions have all ended.`,
  feed: "In words",
};

export type LiveWords = typeof en;
