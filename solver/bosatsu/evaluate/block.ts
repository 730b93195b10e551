import { type Code, type Run, type Step, simpleDepth, turnOf } from "./code.ts";
import { operandOf, read } from "./operand.ts";

/** Returns code that evaluates bindings in order, then the body. */
export function blockCode(steps: readonly Step[], body: Code): Code {
  const run = blockRun(steps, body);
  const values = steps.map(({ value }) => value);
  const depth = simpleDepth([body, ...values]);
  if (depth !== undefined) return { tag: "simple", run, depth };
  return { tag: "block", steps, body, turn: turnOf(values, [body]), run };
}

function blockRun(steps: readonly Step[], body: Code): Run {
  const last = operandOf(body);
  const fills = steps.map(({ slot, value }) => ({ slot, operand: operandOf(value) }));
  const [first] = fills;
  if (first !== undefined && steps.length === 1) {
    const { slot, operand } = first;
    return (frame, captured) => {
      frame[slot] = read(operand, frame, captured);
      return read(last, frame, captured);
    };
  }
  return (frame, captured) => {
    for (const { slot, operand } of fills) frame[slot] = read(operand, frame, captured);
    return read(last, frame, captured);
  };
}
