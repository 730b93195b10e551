/**
 * Short labels for a statement's box in the player. `#` is a placeholder for the values that it read. In an outbox race,
 * `@` is one for its transaction ID.
 */
export type StatementLabels = {
  /** The labels apply to the SQL statements that start with this prefix. */
  readonly prefix: string;
  /** The label before the statement runs. */
  readonly next: string;
  /** The label after the statement runs. */
  readonly done: string;
  /** The label after the statement runs, if it affected no rows. */
  readonly noRows: string;
  /** Marks a `select` that calls a function which writes. */
  readonly isWrite?: true;
};

export const statementLabel = (prefix: string, next: string, noRows = next): StatementLabels => ({
  prefix,
  next,
  done: next,
  noRows,
});

export const messages = {
  /** The separator between two sentences. */
  sentenceSeparator: " ",
  /** The separator between the items of a list. */
  listSeparator: ", ",
  levels: "Isolation",
  choosePrompt: "Who goes next?",
  steps: "Steps so far",
  waits: "blocked",
  waiting: "is blocked on a lock",
  isDone: "is done",
  wasAborted: "was aborted",
  isAborted: "is aborted",
  committed: "committed state",
  pointOfNoReturn: "too late from here",
  /** The words on the line that carries a value from a read to a write. */
  carriedRead: {
    turnsStale: (value: string) => `${value} is stale`,
    uses: (value: string) => `uses ${value}`,
  },
  /** The displayed names of transactions. Any other is shown as in its race, with a capital letter. */
  names: {} as Readonly<Record<string, string>>,
  yourTurn: "Your turn",
  undo: "Undo",
  startOver: "Start over",
  showFailure: "Show a failure",
  example: "Show an example",
  copyLink: "Copy link",
  reveal: "Reveal all outcomes",
  untried: (all: string) => `All ${all} interleavings.`,
  tried: (tried: number, all: string) => `You have tried ${tried} of the ${all} interleavings.`,
  outcomes: (all: string) => `All ${all} interleavings and their outcomes.`,
  selectOne: "Select one to replay it.",
  slider: (all: string, canFail: boolean) =>
    `All ${all} interleavings. ${canFail ? "Failures are red." : "None fails."} Drag to explore them.`,
  interleavingLabel: (number: string, ending: string) => `Interleaving ${number}: ${ending}`,
  notTried: "not tried",
  log: "SQL log",
  nothingSent: "No statement has run yet.",
  someFail: <Piece>(failing: Piece, all: Piece, fail: string): readonly (Piece | string)[] => [
    failing,
    " of the ",
    all,
    ` interleavings ${fail}.`,
  ],
  noneFails: <Piece>(all: Piece, fails: string): readonly (Piece | string)[] => [
    "None of the ",
    all,
    ` interleavings ${fails}.`,
  ],
  someAborted: (count: bigint) => `In ${count} of them, PostgreSQL aborts a transaction instead.`,
  instructions: (names: readonly string[]) =>
    `Choose ${names.join(", ").replace(/, (\w+)$/, " or $1")}. Each click runs one SQL statement.`,
  someRemainingFail: (failing: bigint, all: bigint, { one, many }: FailurePhrase) =>
    `${failing} of the ${all} remaining interleavings ${failing === 1n ? one : many}.`,
  tooLate: "Too late.",
  allRemainingFail: (all: bigint, { one, many }: FailurePhrase) =>
    all === 1n
      ? `The only remaining interleaving ${one}.`
      : `All ${all} remaining interleavings ${many}.`,
  safe: "Safe.",
  noRemainingFails: ({ one }: FailurePhrase) => `No remaining interleaving ${one}.`,
  waitsFor: (name: string) => `${name} is blocked on a lock.`,
  noError: "PostgreSQL reported no error.",
  aborted: (name: string, reason: string, code: string) =>
    `${name} was aborted: ${reason} (${code}).`,
  stuck: (name: string) => `${name} is blocked forever.`,
  errorNames: {
    "40001": "serialization failure",
    "40P01": "deadlock detected",
    "23505": "unique violation",
  } as Readonly<Record<string, string>>,
  otherError: "PostgreSQL returned an error",
  ruleViolated: (rule: string) => `Violated: ${rule}.`,
  ruleHolds: (rule: string) => `Holds: ${rule}.`,
  failing: { one: "violates the rule", many: "violate the rule" } as FailurePhrase,
  statements: [
    { prefix: "select", next: "reads", done: "sees #", noRows: "sees no rows" },
    statementLabel("update", "updates", "updates no rows"),
    statementLabel("insert", "inserts", "inserts no rows"),
    statementLabel("delete", "deletes", "deletes no rows"),
    statementLabel("commit", "commits"),
    statementLabel("rollback", "rolls back"),
    statementLabel("", "continues"),
  ] as readonly StatementLabels[],
  /** The separator between a transaction's name and its next step. */
  nameSeparator: " ",
};

/** The verb phrase that describes a failing interleaving, in singular and plural. */
export type FailurePhrase = { readonly one: string; readonly many: string };

export type RaceMessages = typeof messages;
