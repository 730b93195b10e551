import { type BlockStep, type Code, getLoopBody, type Run, simpleDepth } from "./code.ts";
import { readOperand, toOperand } from "./operand.ts";

/** Returns code that evaluates bindings in order, then the body. */
export function blockCode(steps: readonly BlockStep[], body: Code): Code {
  const run = blockRun(steps, body);
  const values = steps.map(({ value }) => value);
  const depth = simpleDepth([body, ...values]);
  if (depth !== undefined) return { tag: "simple", run, depth };
  return { tag: "block", steps, body, turn: getLoopBody(values, [body]), run };
}

function blockRun(steps: readonly BlockStep[], body: Code): Run {
  const last = toOperand(body);
  const fills = steps.map(({ slot, value }) => ({ slot, operand: toOperand(value) }));
  const [first] = fills;
  if (first !== undefined && steps.length === 1) {
    const { slot, operand } = first;
    return (frame, captured) => {
      frame[slot] = readOperand(operand, frame, captured);
      return readOperand(last, frame, captured);
    };
  }
  return (frame, captured) => {
    for (const { slot, operand } of fills) frame[slot] = readOperand(operand, frame, captured);
    return readOperand(last, frame, captured);
  };
}
