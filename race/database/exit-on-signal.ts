import { resumeAllProcesses } from "./pause-process.ts";

/** The exit code that a shell expects after each signal. */
const exitCodesBySignal = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 } as const;

export const endingSignals = ["SIGHUP", "SIGINT", "SIGTERM"] as const;

/**
 * Runs `work`. A signal in the meantime ends the process, after a call of `beforeExit`. Of nested calls, only the
 * outermost sees the signal.
 */
export async function exitOnSignal<Result>(
  work: () => Promise<Result>,
  beforeExit?: () => void,
): Promise<Result> {
  const exit = (signal: keyof typeof exitCodesBySignal) => {
    resumeAllProcesses();
    if (beforeExit !== undefined) {
      // Otherwise, the exit would discard what a pipe has not taken yet.
      for (const stream of [process.stdout, process.stderr])
        Reflect.get(stream, "_handle")?.setBlocking?.(true);
      beforeExit();
    }
    process.exit(exitCodesBySignal[signal]);
  };
  for (const signal of endingSignals) process.on(signal, exit);
  try {
    return await work();
  } finally {
    for (const signal of endingSignals) process.off(signal, exit);
  }
}
