import type { StatementLabels } from "./race.ts";

/** The labels that describe the interleavings of one race. */
export type ExplorerLabels = {
  /** The label of this variant's option, which says how it differs from the others. */
  readonly variant: string;
  readonly names: readonly string[];
  readonly statements: readonly StatementLabels[];
  /** Display names for values in the tables. */
  readonly values?: Readonly<Record<string, string>>;
  /** The verdict on a failing interleaving, and its explanation. `numbers` are the ids that the writers took. */
  readonly broken: string;
  readonly explainFailure: (numbers: readonly string[]) => string;
  /** The label of the last commit in a failing interleaving, if that commit is the surprising step. */
  readonly missed?: (number: string) => string;
};

export type ExplorerMessages = {
  readonly failureCount: (broken: number, all: number) => string;
  readonly variants: string;
  readonly steps: string;
  readonly blocked: string;
  readonly next: string;
  readonly correct: string;
  /** The message for a passing interleaving, indexed by the number of delivered events. */
  readonly passed: readonly [string, string, string];
  readonly drag: string;
  readonly position: (index: number, all: number) => string;
  readonly positionAnnouncement: (index: number, all: number, isBroken: boolean) => string;
  readonly provenance: string;
  readonly runsLink: string;
  readonly sentenceSeparator: string;
  readonly labelsByRace: Readonly<Record<string, ExplorerLabels>>;
};

export const statementLabel = (prefix: string, done: string, noRows = done): StatementLabels => ({
  prefix,
  next: done,
  done,
  noRows,
});

export const messages: ExplorerMessages = {
  failureCount: (broken, all) => `${broken} of ${all} fail`,
  variants: "How the relay reads new rows",
  steps: "Steps, in execution order",
  blocked: "blocked",
  next: ", then ",
  correct: "Correct.",
  passed: [
    "Nothing is delivered yet, and nothing is lost: the next poll picks up the events.",
    "One event is delivered. The next poll picks up any later one.",
    "Both events are delivered, in order.",
  ],
  drag: "Drag through all interleavings",
  position: (index, all) => `${index} of ${all}`,
  positionAnnouncement: (index, all, isBroken) =>
    `interleaving ${index} of ${all}: ${isBroken ? "fails" : "passes"}`,
  provenance: "PostgreSQL ran every one of these interleavings when this site was built.",
  runsLink: "Runs",
  labelsByRace: {
    "relay-by-number": {
      variant: "The relay reads every row above the last ID it saw",
      names: ["Asha", "Ben", "relay"],
      statements: [
        statementLabel("insert into events", "takes ID #"),
        statementLabel("insert into delivered", "delivers #", "finds nothing"),
        statementLabel("commit", "commits"),
      ],
      broken: "An event is lost.",
      explainFailure: (numbers) => {
        const [low, high] = numbers.toSorted();
        return `The relay has seen ID ${high}. ID ${low} commits later, and the relay never reads below ${high} again.`;
      },
      missed: (number) => `commits ${number}, never read`,
    },
    "relay-below-watermark": {
      variant: "The usual fix: read only rows below the xmin watermark",
      names: ["expense", "correction", "relay"],
      statements: [
        statementLabel("insert into requests", "takes ID #"),
        statementLabel("select append", "gets the lock", "nothing to correct"),
        statementLabel("insert into delivered", "#", "nothing yet"),
        statementLabel("commit", "commits"),
      ],
      broken: "The correction arrives first.",
      explainFailure: ([expense, correction]) =>
        `It took ID ${correction}, then blocked on the lock. Meanwhile the expense took ID ${expense} and committed. The relay delivers in ID order.`,
    },
    "relay-lock-first": {
      variant: "Each writer also takes its lock before it gets an ID",
      names: ["expense", "correction", "relay"],
      statements: [
        statementLabel("select pg_advisory", "gets the lock"),
        statementLabel("insert into events", "takes ID #", "nothing to correct"),
        statementLabel("insert into delivered", "#", "nothing yet"),
        statementLabel("commit", "commits"),
      ],
      broken: "The correction arrives first.",
      explainFailure: () => "",
    },
  },
  sentenceSeparator: " ",
};
