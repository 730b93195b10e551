// A test may have replaced the global timers.
import { clearTimeout, setTimeout } from "node:timers";

/** Wakes the scheduler when a side or a session changes state. */
export type Bell = {
  readonly ring: () => void;
  /** Resolves with true at the next ring, or with false after the timeout. */
  readonly next: (milliseconds: number) => Promise<boolean>;
};

export function makeBell(): Bell {
  let hear: (rang: boolean) => void = () => undefined;
  return {
    ring: () => hear(true),
    next: (milliseconds) =>
      new Promise((resolve) => {
        const timer = setTimeout(resolve, milliseconds, false);
        hear = (rang) => {
          clearTimeout(timer);
          resolve(rang);
        };
      }),
  };
}
