import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  lostEvent: {
    fix: "watermark",
  },
};

export type OpeningPuzzleMessages = typeof messages;

/** For each puzzle that opens an article, the label of its fix and the anchors of the headings that it once had. */
export const openingPuzzleMessages = withFallback(messages, importTranslations("opening-puzzles"));
