// The timers are imported explicitly, because a test may have replaced the global ones.
import { clearTimeout, setTimeout } from "node:timers";

/** Wakes the scheduler when a participant or a session changes state. */
export type Notifier = {
  readonly notify: () => void;
  /** Resolves with true at the next notification, or with false after the timeout. */
  readonly wait: (milliseconds: number) => Promise<boolean>;
};

export function createNotifier(): Notifier {
  let wake: (wasNotified: boolean) => void = () => undefined;
  return {
    notify: () => wake(true),
    wait: (milliseconds) =>
      new Promise((resolve) => {
        const timer = setTimeout(resolve, milliseconds, false);
        wake = (wasNotified) => {
          clearTimeout(timer);
          resolve(wasNotified);
        };
      }),
  };
}
