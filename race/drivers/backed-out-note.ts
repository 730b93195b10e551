// Only the author knows whether a loser's result reports its conflict or hides a lost update, so a warning shows it.

import { inspect, types } from "node:util";
import { shortenMiddle } from "../common/abridge.ts";
import type { CallOutcome } from "../scheduler/participant.ts";

/** A longer result is shortened in the middle. */
const resultCharactersMax = 200;

/** Formats the result of a call that has backed out, as in `ana returns undefined`. */
export function formatLoser(name: string | undefined, outcome: CallOutcome | undefined): string {
  const [verb, result] = outcome?.ok ? ["returns", outcome.value] : ["throws", outcome?.error];
  const text = types.isNativeError(result) ? String(result) : inspect(result, { depth: 4 });
  return `${name} ${verb} ${shortenMiddle(text.replace(/\s*\n\s*/g, " "), resultCharactersMax)}`;
}

/** Returns the warning, if there are losers. Results that differ only in times and tokens appear once. */
export function getBackedOutNote(losers: ReadonlySet<string>): readonly string[] {
  if (losers.size === 0) return [];
  const toKey = (text: string) =>
    text.replace(/[\w:.+/-]{8,}/g, (word) => (/\d/.test(word) ? "#" : word));
  const results = [...new Map([...losers].map((text) => [toKey(text), text])).values()].sort();
  return [
    `WARNING: in some interleavings, a call backs out, and its update is not saved: ${results.join("; ")}. Unless that tells its caller about the conflict, this is a lost update. To settle it, throw on a conflict, and pass that error in expectedErrors, with strict: true.`,
  ];
}
