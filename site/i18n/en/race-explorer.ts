import type { Language } from "@receipts/formats/site/languages.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";
import { type StatementLabels, statementLabel } from "./race.ts";

/** The labels that describe the interleavings of one race. */
export type ExplorerLabels = {
  /**
   * The label of the radio button that selects this variant of the race. It says how the variant differs from the
   * others.
   */
  readonly variant: string;
  /** The display names of the race's transactions. */
  readonly names: readonly string[];
  readonly statements: readonly StatementLabels[];
  /** Display names for values in the tables. */
  readonly values?: Readonly<Record<string, string>>;
  /** The verdict on a failing interleaving. */
  readonly failureVerdict: string;
  /** Explains the failure, given the ids that the writers' events were assigned. */
  readonly explainFailure: (eventIds: readonly string[]) => string;
  /** The label of the last commit in a failing interleaving. Set it if that commit is the step that causes the failure. */
  readonly missedCommit?: (eventId: string) => string;
};

export type ExplorerMessages = {
  readonly failureCount: (failing: number, all: number) => string;
  /** The name of each failure, above the variants that are compared on it. */
  readonly failures: Readonly<Record<"lost" | "reordered", string>>;
  readonly steps: string;
  readonly blocked: string;
  readonly stepSeparator: string;
  readonly correct: string;
  /** The message for a passing interleaving, indexed by the number of delivered events. */
  readonly passed: readonly [string, string, string];
  readonly sliderLabel: string;
  readonly position: (index: number, all: number) => string;
  readonly positionAnnouncement: (index: number, all: number, isBroken: boolean) => string;
  /** Explains the two kinds of ID in the steps. */
  readonly idLegend: string;
  readonly countingTitle: string;
  /** Says what the counts are, and which of them can be compared. */
  readonly scenarios: string;
  readonly provenance: string;
  readonly runsLink: string;
  readonly sentenceSeparator: string;
  readonly labelsByRace: Readonly<Record<string, ExplorerLabels>>;
};

const messages: ExplorerMessages = {
  failureCount: (failing, all) => `${failing} of ${all}`,
  failures: { lost: "Loses an event", reordered: "Reorders events" },
  steps: "Steps, in execution order",
  blocked: "blocked",
  stepSeparator: ", then ",
  correct: "Correct.",
  passed: [
    "Nothing is delivered yet, and nothing is lost: the next poll picks up the events.",
    "One event is delivered. The next poll picks up any later one.",
    "Both events are delivered, in order.",
  ],
  sliderLabel: "Drag through all interleavings",
  position: (index, all) => `${index} of ${all}`,
  positionAnnouncement: (index, all, isBroken) =>
    `interleaving ${index} of ${all}: ${isBroken ? "fails" : "passes"}`,
  idLegend: "“seq” is a sequence value, and “xid” a transaction ID, numbered here from 1.",
  countingTitle: "How the interleavings are counted",
  scenarios:
    "Each count is of failing interleavings. The first pair races two independent writers, and the second an expense and its correction. A statement that waits for a lock counts when it completes. The runs also count each moment at which it can be sent, so their totals can be higher.",
  provenance: "PostgreSQL ran every one of these interleavings when this site was built.",
  runsLink: "Runs",
  labelsByRace: {
    "relay-by-number": {
      variant: "Relay polls by sequence",
      names: ["Asha", "Ben", "relay"],
      statements: [
        statementLabel("insert into events", "takes seq #"),
        statementLabel("insert into delivered", "delivers #", "finds nothing"),
        statementLabel("commit", "commits"),
      ],
      failureVerdict: "An event is lost.",
      explainFailure: (eventIds) => {
        const [low, high] = eventIds.toSorted();
        return `The relay has seen sequence value ${high}. Value ${low} commits later, and the relay never reads below ${high} again.`;
      },
      missedCommit: (eventId) => `commits ${eventId}, never read`,
    },
    "relay-by-xid": {
      variant: "With the xmin watermark",
      names: ["Asha", "Ben", "relay"],
      statements: [
        statementLabel("insert into events", "takes xid #"),
        statementLabel("insert into delivered", "delivers #", "nothing below the watermark"),
        statementLabel("commit", "commits"),
      ],
      failureVerdict: "An event is lost.",
      explainFailure: () => "",
    },
    "relay-below-watermark": {
      variant: "With the xmin watermark",
      names: ["expense", "correction", "relay"],
      statements: [
        statementLabel("insert into requests", "takes xid #"),
        statementLabel("select append", "gets the lock", "nothing to correct"),
        statementLabel("insert into delivered", "#", "nothing yet"),
        statementLabel("commit", "commits"),
      ],
      failureVerdict: "The correction arrives first.",
      explainFailure: ([expense, correction]) =>
        `It took transaction ID ${correction}, but the expense, with ID ${expense}, asked for the lock first. The relay delivers in ID order.`,
    },
    "relay-lock-first": {
      variant: "Watermark, and lock first",
      names: ["expense", "correction", "relay"],
      statements: [
        statementLabel("select pg_advisory", "gets the lock"),
        statementLabel("insert into events", "takes xid #", "nothing to correct"),
        statementLabel("insert into delivered", "#", "nothing yet"),
        statementLabel("commit", "commits"),
      ],
      failureVerdict: "The correction arrives first.",
      explainFailure: () => "",
    },
  },
  sentenceSeparator: " ",
};

/** The messages of the explorer that steps through all interleavings of a race. */
export const explorerMessages = withFallback(messages, importTranslations("race-explorer"));

/** Returns the labels for a race, selected by the last segment of its run id. Throws if there are none. */
export function getExplorerLabels(language: Language, run: string): ExplorerLabels {
  const labels = explorerMessages[language].labelsByRace[run.slice(run.lastIndexOf("/") + 1)];
  if (labels === undefined)
    throw new Error(`site/i18n/en/race-explorer.ts has no labels for ${run}`);
  return labels;
}
