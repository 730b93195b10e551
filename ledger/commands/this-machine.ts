import { CannotRun } from "@receipts/command-line/world.ts";
import { randomBits } from "../journal/random-bits.ts";
import { stampsFrom } from "../journal/stamps.ts";
import { openPlace } from "./open-place.ts";
import { thisPerson } from "./this-person.ts";
import type { LedgerNeeds } from "./world.ts";

/** Returns the servers, folders, clock and randomness of this machine. */
export function thisMachine(): LedgerNeeds {
  return {
    open: async (place, use) => {
      if (place.database !== undefined && place.data !== undefined) {
        throw new CannotRun("pass either --database or --data, not both");
      }
      const opened = await openPlace(place, use);
      if (!opened.ok) throw new CannotRun(opened.problem.message);
      return opened.value;
    },
    pause: pauses(),
    stamps: stampsFrom(Date.now, randomBits),
    person: thisPerson(),
  };
}

/** Returns a pause that SIGTERM or SIGINT cuts short, so that the command can end cleanly. */
function pauses(): LedgerNeeds["pause"] {
  return (milliseconds) =>
    new Promise((resolve) => {
      const signals = ["SIGTERM", "SIGINT"] as const;
      const end = (goOn: boolean) => {
        clearTimeout(timer);
        for (const signal of signals) process.off(signal, stop);
        resolve(goOn);
      };
      const stop = () => end(false);
      const timer = setTimeout(() => end(true), milliseconds);
      for (const signal of signals) process.on(signal, stop);
    });
}
