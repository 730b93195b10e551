import { EvaluationLimit } from "./limit.ts";

/**
 * Counts the steps of a run, where a step is a function call or a loop iteration. The count is the same on the
 * JavaScript stack and on the explicit-stack interpreter.
 */
export type StepMeter = {
  /** Counts a step. Throws `EvaluationLimit` if the limit is exceeded or the run was cancelled. */
  readonly step: () => void;
  /** Resets the count. */
  readonly restart: () => void;
};

export type MeterOptions = {
  /** The maximum number of steps for one evaluation of a value, or for one call. Unlimited by default. */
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
