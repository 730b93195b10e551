import { expect, test } from "vitest";
import { getVerdict, listPlayerStates, loadAcceptedView, play } from "./accepted-races.testing.ts";
import { replayAttempt } from "./replay.ts";

test.for([
  ["relay-by-number", "relay-by-xid", 0],
  ["relay-below-watermark", "relay-lock-first", 0],
  ["relay-below-watermark", "relay-by-position", 0],
  ["total-lost-update", "total-in-update", 0],
  ["last-ticket", "last-ticket-for-update", 0],
  ["last-ticket", "last-ticket", 1],
  ["last-ticket", "last-ticket", 2],
] as const)(
  "every failure of %s keeps its possible turns and passes when replayed in %s at level %i",
  ([puzzle, fix, level]) => {
    const view = loadAcceptedView(`race/${puzzle}`);
    const fixed = loadAcceptedView(`race/${fix}`);
    const failures = listPlayerStates(view).filter((state) => getVerdict(state) === "fails");
    expect(failures.length).toBeGreaterThan(0);
    expect(String(failures.length)).toBe(view.race.levels[0]?.broken);
    for (const { state } of failures) {
      const attempt = { choices: state.choices, isFinished: true };
      const replayed = replayAttempt(attempt, fixed.race, level);
      expect(getVerdict(play(fixed, replayed, level))).toBe("passes");
      let keptCount = 0;
      for (const choice of attempt.choices) {
        const { next } = play(fixed, replayed.slice(0, keptCount), level);
        if (next.some((step) => step.participantIndex === choice))
          expect(replayed[keptCount++]).toBe(choice);
      }
      expect(replayAttempt(attempt, view.race, 0)).toEqual(attempt.choices);
    }
  },
);

test.for([
  ["", false, ""],
  ["01110", false, "010"],
  ["0111002", true, "010020111"],
] as const)(
  "with the lock first, the turns '%s' (finished: %s) are replayed as '%s'",
  ([turns, isFinished, expected]) => {
    const { race } = loadAcceptedView("race/relay-lock-first");
    const choices = [...turns].map(Number);
    expect(replayAttempt({ choices, isFinished }, race, 0).join("")).toBe(expected);
  },
);
