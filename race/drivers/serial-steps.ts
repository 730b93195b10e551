import type { ExecutedStep } from "../scheduler/executed-step.ts";

/** Returns whether the calls took their steps one call after another. */
export function isSerial(steps: readonly ExecutedStep[]): boolean {
  const callIndexes = steps.map(({ participantIndex }) => participantIndex);
  const turns = callIndexes.filter((call, index) => call !== callIndexes[index - 1]);
  return new Set(turns).size === turns.length;
}
