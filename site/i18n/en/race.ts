import { messages as boardMessages } from "@receipts/astro/views/race/english.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  ...boardMessages,
  fixes: "Fix",
  noFix: "none",
  provenance:
    "Nothing here is simulated: these responses came from PostgreSQL when this site was built.",
  table: "Number of interleavings that show each anomaly. Select a cell to replay it.",
  /** The usual name of PostgreSQL's `repeatable read`. */
  snapshotIsolation: "(snapshot isolation)",
  anomaly: "Anomaly",
  never: "never",
  failureCount: (failing: string, all: string) => `${failing} of ${all}`,
  invalidLink:
    "The steps in this link are not valid for this race, so it starts from the beginning.",
  outdatedLink:
    "This race’s statements have changed since the link was made, so its steps no longer apply.",
};

export type SiteRaceMessages = typeof messages;

/** The messages of the race board, and those of the parts that this site adds to it. */
export const raceMessages = withFallback(messages, importTranslations("race"));
