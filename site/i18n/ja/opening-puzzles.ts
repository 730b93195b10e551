import type { OpeningPuzzleMessages } from "../en/opening-puzzles.ts";

export const messages: OpeningPuzzleMessages = {
  lostEvent: {
    fix: "ウォーターマーク",
    formerAnchors: "イベントを失わせてみます 1行のsqlがイベントを失います ほかの誰かが読む表",
  },
};
