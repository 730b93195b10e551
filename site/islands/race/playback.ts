import type { StepChoices } from "../../views/race/interleavings.ts";
import { type Attempt, replayAttempt } from "../../views/race/replay.ts";
import type { PlayerCore } from "./player.ts";

/** Plays steps one by one, or all at once if the reader prefers reduced motion. */
export type Playback = {
  /** Plays a complete interleaving. */
  readonly play: (choices: StepChoices) => void;
  /** Calls `selectFix`, which opens another race or isolation level, and replays the reader's turns there. */
  readonly replayAfter: (selectFix: () => void) => void;
  readonly stop: () => void;
};

/** The pause between steps. The outbox panel takes longer to read than the board alone. */
const stepMilliseconds = { board: 420, outbox: 900 };

export function createPlayback(player: PlayerCore): Playback {
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The steps that the last playback showed, and the attempt that they came from. */
  let last: { readonly shown: StepChoices; readonly attempt: Attempt } | undefined;

  const playFrom = (count: number, choices: StepChoices, attempt: Attempt): void => {
    const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const shown = prefersReducedMotion ? choices : choices.slice(0, count);
    last = { shown, attempt };
    player.show({ choices: shown });
    if (shown.length === choices.length) return;
    const pause = stepMilliseconds[player.getState().view.outbox ? "outbox" : "board"];
    timer = setTimeout(() => playFrom(count + 1, choices, attempt), pause);
  };
  return {
    play: (choices) => playFrom(0, choices, { choices, isFinished: true }),
    replayAfter: (selectFix) => {
      const { state, next } = player.getState();
      // Until the reader changes the steps, every fix gets the original turns. Going back thus restores the failure.
      const attempt =
        last?.shown === state.choices
          ? last.attempt
          : { choices: state.choices, isFinished: next.length === 0 };
      selectFix();
      const fixed = player.getState();
      playFrom(1, replayAttempt(attempt, fixed.view.race, fixed.state.level), attempt);
    },
    stop: () => clearTimeout(timer),
  };
}
