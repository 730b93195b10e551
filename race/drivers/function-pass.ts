// Another call can act between two statements of a function. The function pass tries this after a level has passed.

import { sortNotes } from "../common/note.ts";
import { RaceProblem } from "../common/problem.ts";
import { functionPassReason } from "../common/undecided.ts";
import type { LevelOptions } from "../search/options.ts";
import {
  describeSplitPass,
  exploreSplitSteps,
  type LatePassInput,
  type LatePassResult,
} from "./late-pass.ts";
import { isSerial } from "./serial-steps.ts";

const situation =
  "a call runs while another is between two statements of a function or a query text";

const advice =
  "A function, a trigger or a query text is not atomic: another call can commit between two of its statements. Lock the rows before the first read, read and write them in one statement (as with delete … returning), or use serializable.";

/** Runs the function pass of a level, if its calls have run several statements as one step. */
export async function runFunctionPass(input: LatePassInput): Promise<LatePassResult> {
  const { oneStepNotes = [] } = input.explored;
  if (oneStepNotes.length === 0 || input.backend.dbState.mode.preemptionsMax === 0)
    return { notes: [] };
  const options = { splitsFunctions: true, checkRules: stopAtSerialFailure(input.options) };
  const found = await exploreSplitSteps(input, options, functionPassReason);
  const earlier = oneStepNotes.map(({ message }) => message);
  if (found.failure) return { failure: found.failure, notes: [advice, ...found.notes] };
  const notes = [...describeSplitPass(found, situation, "function_pass"), ...found.notes];
  if (found.obstacles.length > 0) return { notes };
  const unpaused = [...oneStepNotes, ...(found.oneStepNotes ?? [])].flatMap(
    ({ message, isPausable }) => (isPausable ? [] : message),
  );
  return {
    notes: [...notes, ...sortNotes(unpaused.filter((message) => !earlier.includes(message)))],
    withdrawnNotes: earlier.filter((message) => !unpaused.includes(message)),
  };
}

/** Returns a check that stops the pass if a serial order fails. It has passed without pauses, so they are the cause. */
function stopAtSerialFailure({ checkRules }: LevelOptions): LevelOptions["checkRules"] {
  return async (executed) => {
    const broken = await checkRules(executed);
    if (broken.length > 0 && isSerial(executed.steps))
      throw new RaceProblem(
        "the calls notice the pauses, as code that reads current_query() does. If that code fills a log, write a rule of your own, or pass its table to yichus race --ignore-table.",
      );
    return broken;
  };
}
