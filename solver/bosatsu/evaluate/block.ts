import { type BlockStep, type Code, getLoopBody, getSimpleDepth, type RunFn } from "./code.ts";
import { readOperand, toOperand } from "./operand.ts";

/** Returns code that evaluates bindings in order, then the body. */
export function createBlockCode(steps: readonly BlockStep[], body: Code): Code {
  const run = createBlockRun(steps, body);
  const values = steps.map(({ value }) => value);
  const depth = getSimpleDepth([body, ...values]);
  if (depth !== undefined) return { tag: "simple", run, depth };
  return { tag: "block", steps, body, loopBody: getLoopBody(values, [body]), run };
}

function createBlockRun(steps: readonly BlockStep[], body: Code): RunFn {
  const bodyOperand = toOperand(body);
  const bindings = steps.map(({ slot, value }) => ({ slot, operand: toOperand(value) }));
  const [first] = bindings;
  if (first !== undefined && steps.length === 1) {
    const { slot, operand } = first;
    return (frame, captured) => {
      frame[slot] = readOperand(operand, frame, captured);
      return readOperand(bodyOperand, frame, captured);
    };
  }
  return (frame, captured) => {
    for (const { slot, operand } of bindings) frame[slot] = readOperand(operand, frame, captured);
    return readOperand(bodyOperand, frame, captured);
  };
}
