import { EvaluationLimit } from "./limit.ts";

/**
 * Counts the steps of a run: calls of the program's functions, and loop iterations. The count does not depend on which
 * stack runs it.
 */
export type StepMeter = {
  /** Counts a step. Throws `EvaluationLimit` over the limit or after cancellation. */
  readonly step: () => void;
  /** Resets the count. */
  readonly restart: () => void;
};

export type MeterOptions = {
  /** How many steps one request for a value, or one call, may take. No limit unless given. */
  readonly stepsMax?: number;
  /** Polled during a run. Returning true cancels it. */
  readonly cancelled?: () => boolean;
};

/** The number of steps between polls of `cancelled`. */
const pollInterval = 4096;

/** Returns a meter, or `undefined` if neither option is set, so that programs then run at full speed. */
export function createMeter({ stepsMax, cancelled }: MeterOptions): StepMeter | undefined {
  if (stepsMax === undefined && cancelled === undefined) return undefined;
  let steps = 0;
  return {
    step: () => {
      steps += 1;
      if (stepsMax !== undefined && steps > stepsMax) {
        throw new EvaluationLimit(`the program takes more than ${stepsMax} steps`);
      }
      if (cancelled !== undefined && steps % pollInterval === 0 && cancelled()) {
        throw new EvaluationLimit("the run was cancelled");
      }
    },
    restart: () => {
      steps = 0;
    },
  };
}
