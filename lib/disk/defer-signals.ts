const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

let release: NodeJS.Immediate | undefined;

/** Postpones Ctrl-C and similar signals until the current synchronous code has ended, and has deleted its temporary files. */
export function deferSignals(): void {
  for (const signal of signals) {
    if (!process.listeners(signal).includes(resend)) process.prependOnceListener(signal, resend);
  }
  clearImmediate(release);
  // The event loop delivers pending signals between two rounds of immediates.
  release = setImmediate(() => {
    release = setImmediate(() => {
      for (const signal of signals) process.off(signal, resend);
    });
  });
}

function resend(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}
