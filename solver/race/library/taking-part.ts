import { stripVTControlCharacters } from "node:util";
import type { Judge } from "../race-level.ts";
import type { RanOrder } from "../run/run-order.ts";

/** What a call did in the orders that ran. */
type Seen = {
  isSilent: boolean;
  isGood: boolean;
  thrown: { readonly error: unknown } | undefined;
};

/**
 * Detects calls that fail in every order or send no statement. A test with such a call would pass without
 * proving anything.
 */
export function watchingCalls(names: readonly string[]): {
  readonly watched: (judge: Judge) => Judge;
  /** Names a call that ended without a statement in every order. */
  readonly silence: () => string | undefined;
  /** Names a call that failed in every order, and what it threw. */
  readonly failure: () => string | undefined;
} {
  const seen = names.map((): Seen => ({ isSilent: true, isGood: false, thrown: undefined }));
  const note = (call: Seen, { ended, turns }: RanOrder, at: number): void => {
    const end = ended[at];
    // A call that waits for ever is reported elsewhere.
    if (end === undefined || turns.some(({ who }) => who === at)) call.isSilent = false;
    if (end === undefined || end.ok) call.isGood = true;
    else call.thrown ??= { error: end.thrown };
  };
  return {
    watched: (judge) => (ran) => {
      for (const [at, call] of seen.entries()) note(call, ran, at);
      return judge(ran);
    },
    silence: () => {
      const at = seen.findIndex(({ isSilent, isGood }) => isSilent && isGood);
      if (at === -1) return undefined;
      return `"${names[at]}" sent no statements to the pool it was given, so nothing was tested. Check that it uses that pool and returns its promise.`;
    },
    failure: () => {
      const at = seen.findIndex(({ isGood, thrown }) => !isGood && thrown !== undefined);
      const error = seen[at]?.thrown?.error;
      if (at === -1) return undefined;
      const said = stripVTControlCharacters(error instanceof Error ? error.message : String(error));
      return `"${names[at]}" fails in every interleaving, so nothing was tested: ${said}`;
    },
  };
}
