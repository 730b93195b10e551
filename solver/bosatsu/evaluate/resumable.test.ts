import { describe, expect, test } from "vitest";
import { loadTestProgram } from "../run.testing.ts";
import type { External, Externals, Resumption, Value } from "../tree/value.ts";
import { asFn } from "./code.ts";

/** Calls `fn` once per remaining argument, starting from the first of them and passing each result to the next call. */
function* applyRepeatedly(fn: Value | undefined, ...rest: readonly Value[]): Resumption {
  const [start, ...more] = rest;
  if (fn === undefined || start === undefined) throw new Error("two arguments");
  let result = start;
  for (const _ of [start, ...more]) result = yield { fn: asFn(fn), args: [result] };
  return result;
}

const externals: Externals = new Map([
  [
    "Test/Run",
    new Map<string, External>([
      ["once", { tag: "resumable", start: applyRepeatedly }],
      ["twice", { tag: "resumable", start: applyRepeatedly }],
    ]),
  ],
]);

const body = `
external def once[a](fn: a -> a, start: a) -> a
external def twice[a](fn: a -> a, start: a, ignored: a) -> a

called = twice(n -> n.mul(3), 2, 0)
applied = (f -> f(n -> n.add(1), 5, 0))(twice)
nested = twice(n -> twice(m -> m.mul(2), n, 0), 1, 0)

def depth(n: Int) -> Int:
  recur n:
    case _ if cmp_Int(n, 0) matches GT: once(m -> depth(n.sub(1)).add(m), 1)
    case _: 0

deep = depth(50_000)
`;

describe.each([false, true])(
  "external functions that call back into Bosatsu (explicit-stack interpreter forced: %s)",
  (useExplicitStack) => {
    const program = loadTestProgram(body, { externals, useExplicitStack });

    test("an external function written as a generator receives the results of the calls that it yields", () => {
      expect(program.text("called")).toBe("18");
      expect(program.text("applied")).toBe("7");
      expect(program.text("nested")).toBe("16");
    });

    test("calls through a host function can nest deeper than JavaScript's stack", () => {
      expect(program.text("deep")).toBe("50000");
    });
  },
);
