import type { OpeningPuzzleMessages } from "../en/opening-puzzles.ts";

export const messages: OpeningPuzzleMessages = {
  lostEvent: {
    fix: "ウォーターマーク",
  },
};
