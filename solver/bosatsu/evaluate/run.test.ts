import { describe, expect, test } from "vitest";
import { loadTestProgram } from "../run.testing.ts";
import type { SourceLocation } from "../tree/source.ts";
import type { External, Externals, Value } from "../tree/value.ts";
import { asFn } from "./code.ts";
import { listToArray } from "./data.ts";
import { EvaluationLimit } from "./limit.ts";

describe("externals", () => {
  test("a missing external is reported before anything runs", () => {
    const body = "external def f(n: Int) -> Int\n\nexternal g: Int\n\nv = f(g)";
    const externals = toExternals({ g: { tag: "plain", value: 1 } });
    expect(() => loadTestProgram(body, { externals })).toThrow(
      "no implementation is available for the external Test/Run::f",
    );
  });

  test("an external that asks for its call site receives the source position of each use, once per use", () => {
    const body = `external def here(n: Int) -> String

external spot: String

again = here

v = [here(1), [here(n) for n in [2, 3]] matches [_, *_], spot, again(4), again(5)]`.replace(
      "[here(n) for n in [2, 3]] matches [_, *_]",
      "*[here(n) for n in [2, 3]]",
    );
    const locations: SourceLocation[] = [];
    const createLocatedExternal = (external: (location: SourceLocation) => Value): External => ({
      tag: "located",
      createValue: (location) => {
        locations.push(location);
        return external(location);
      },
    });
    const externals = toExternals({
      here: createLocatedExternal(
        ({ region }) =>
          (n: Value) =>
            `${String(n)}@${region.start}`,
      ),
      spot: createLocatedExternal(({ path, region }) => `${path}:${region.start}-${region.end}`),
    });
    const program = loadTestProgram(body, { externals });
    const text = `package Test/Run\n\n${body}\n`;
    const index = (part: string) => text.indexOf(part);
    expect(listToArray(program.value("v"))).toEqual([
      `1@${index("here(1)")}`,
      `2@${index("here(n)")}`,
      `3@${index("here(n)")}`,
      `run.bosatsu:${index("spot, ")}-${index(", again(4)")}`,
      `4@${index("here\n\nv")}`,
      `5@${index("here\n\nv")}`,
    ]);
    expect(locations.map(({ region }) => text.slice(region.start, region.end)).sort()).toEqual(
      ["here", "here(1)", "here(n)", "spot"].sort(),
    );
  });

  test("a host function receives its arguments, and its result is used", () => {
    const body = "external def pick(n: Int) -> (Int, Int) -> Int\n\nv = pick(2)(5, 7)";
    const pick = (n: Value) => (_: Value, second: Value) => [0, n, second] as const;
    const program = loadTestProgram(body, {
      externals: toExternals({ pick: { tag: "plain", value: pick } }),
    });
    expect(program.value("v")).toEqual([0, 2, 7]);
  });
});

function toExternals(externals: Readonly<Record<string, External>>): Externals {
  return new Map([["Test/Run", new Map(Object.entries(externals))]]);
}

describe("top-level values", () => {
  test("a top-level value is evaluated on first use, and only once", () => {
    const lines: string[] = [];
    const body = 'a = trace("a", 1)\n\nb = trace("b", add(a, a))\n\nc = trace("c", 9)';
    const program = loadTestProgram(body, { trace: (line) => lines.push(line) });
    expect(lines).toEqual([]);
    expect([program.value("b"), program.value("b"), program.value("a")]).toEqual([2, 2, 1]);
    expect(lines).toEqual(["a: 1", "b: 2"]);
  });

  test("requesting an unknown name throws", () => {
    expect(() => loadTestProgram("v = 1").value("w")).toThrow("no value Test/Run::w");
  });
});

const deepBody = `
enum Nat: Zero, Succ(prev: Nat)

def nat(n: Int, made: Nat) -> Nat:
  loop n:
    case _ if cmp_Int(n, 0) matches GT: nat(n.sub(1), Succ(made))
    case _: made

def size(n: Nat) -> Int:
  recur n:
    case Zero: 0
    case Succ(prev): size(prev).add(1)

def sum_to(n: Int) -> Int:
  recur n:
    case _ if cmp_Int(n, 0) matches GT: n.add(sum_to(n.sub(1)))
    case _: 0

def in_guard(n: Int) -> Bool:
  recur n:
    case _ if cmp_Int(n, 0) matches GT: (match n:
      case m if in_guard(m.sub(1)): True
      case _: False)
    case _: True

def in_block(n: Int) -> Int:
  recur n:
    case _ if cmp_Int(n, 0) matches GT:
      below = in_block(n.sub(1))
      below.add(1)
    case _: 0

def in_list(n: Int) -> List[Int]:
  recur n:
    case _ if cmp_Int(n, 0) matches GT: [n, *in_list(n.sub(1))]
    case _: []

def in_scrutinee(n: Int) -> Int:
  recur n:
    case _ if cmp_Int(n, 0) matches GT:
      match in_scrutinee(n.sub(1)):
        case 0: 1
        case m: m.add(1)
    case _: 0

def in_search(xs: List[Int]) -> Bool:
  recur xs:
    case [_, *rest]:
      match [1, 2, 3]:
        case [*_, x, *_] if (in_search(rest) if eq_Int(x, 2) else False): True
        case _: False
    case []: True

def curried(n: Int)(sum: Int) -> Int:
  loop n:
    case _ if cmp_Int(n, 0) matches GT: curried(n.sub(1))(sum.add(n))
    case _: sum

# Chains of calls in tail position that are not self calls.
def hop(n: Int) -> Int:
  recur n:
    case _ if cmp_Int(n, 0) matches GT: (() -> hop(n.sub(1)))()
    case _: 7

def count(n: Int) -> Int:
  loop n:
    case _ if cmp_Int(n, 0) matches GT: count(n.sub(1))
    case _: n
`;

const deepRows = [
  ["size(nat(100000, Zero))", "100000"],
  ["sum_to(100000)", "5000050000"],
  ["in_guard(100000)", "True"],
  ["in_block(100000)", "100000"],
  ["in_list(100000).length_List()", "100000"],
  ["in_scrutinee(100000)", "100000"],
  ["in_search(range(100000))", "True"],
  ["curried(1000000)(0)", "500000500000"],
  ["hop(300000)", "7"],
  ["count(1000000)", "0"],
  ["foldr_List(range(200000), add, 0)", "19999900000"],
  ["foldl_List(range(200000), 0, add)", "19999900000"],
  ["length_List(flat_map_List(range(100000), x -> [x, x]))", "200000"],
  ["length_List([*range(100000), *range(100000)])", "200000"],
] as const;

describe("deep recursion", () => {
  const program = loadTestProgram(
    [deepBody, ...deepRows.map(([row], index) => `v${index} = ${row}`)].join("\n\n"),
  );

  test.for(deepRows.map(([row, expected], index) => ({ row, expected, index })))(
    "$row evaluates to $expected without overflowing the stack",
    ({ expected, index }) => {
      expect(program.text(`v${index}`)).toBe(expected);
    },
  );

  test("a function called by the host can recurse deeply", () => {
    const sumTo = asFn(program.value("sum_to"));
    expect(program.evaluation.call(sumTo, 100000)).toBe(5000050000);
    expect(program.evaluation.call(sumTo, 3)).toBe(6);
  });

  test("a deeply nested value can be formatted", () => {
    expect(loadTestProgram(`${deepBody}\n\nv = nat(50000, Zero)`).text("v")).toMatch(
      /^(Succ\(){50000}Zero\)+$/,
    );
  });

  test("handles long sequences of calls to host and program functions", () => {
    const calls = ".add(1).next()".repeat(10_000);
    const body = `def next(n: Int) -> Int: n.sub(2)\n\nv = 0${calls}\n\nw = 0${".add(1)".repeat(10_000)}`;
    const chains = loadTestProgram(body);
    expect([chains.text("v"), chains.text("w")]).toEqual(["-10000", "10000"]);
    expect(loadTestProgram(body, { useExplicitStack: true }).text("w")).toBe("10000");
  });

  test("a loop uses a single JavaScript stack frame", () => {
    // The explicit-stack interpreter takes over after an overflow, so a result from the evaluator would prove nothing.
    // The function is therefore called directly.
    expect(asFn(program.value("count"))(1000000)).toBe(0);
    expect(() => asFn(program.value("sum_to"))(1000000)).toThrow(RangeError);
  });
});

describe("large programs and limits", () => {
  test("evaluates a list of 10,000 items and a block of 10,000 bindings", () => {
    const numbers = Array.from({ length: 10_000 }, (_, index) => index);
    const bindings = numbers.map(
      (index) => `  x${index} = ${index === 0 ? "0" : `x${index - 1}.add(1)`}`,
    );
    const body = `xs = [${numbers.join(", ")}]\n\ndef f():\n${bindings.join("\n")}\n  x9999\n\nv = f()`;
    const program = loadTestProgram(body);
    expect(listToArray(program.value("xs"))).toEqual(numbers);
    expect(program.value("v")).toBe(9999);
  });

  test("evaluates a chain of 10,000 top-level values", () => {
    const values = Array.from({ length: 10_000 }, (_, index) =>
      index === 0 ? "x0 = 0" : `x${index} = x${index - 1}.add(1)`,
    );
    expect(loadTestProgram(values.join("\n")).value("x9999")).toBe(9999);
  });

  test("exceeding the call depth limit is reported", () => {
    const program = loadTestProgram(`${deepBody}\n\nv = sum_to(200000)`, { tasksMax: 100_000 });
    const message = "calls are nested more than 100000 deep";
    expect(() => program.value("v")).toThrow(new EvaluationLimit(message));
  });

  test.for([false, true])(
    "the step limit is enforced at the same count by both interpreters (explicit stack: %s)",
    (useExplicitStack) => {
      const body = `${deepBody}\n\nv = sum_to(9)\n\nw = count(9)\n\nfar = sum_to(50000)`;
      // `v` and `w` take ten calls each. Calls made by the host count as well.
      const message = "the program takes more than 9 steps";
      const belowLimit = loadTestProgram(body, { useExplicitStack, stepsMax: 9 });
      expect(() => belowLimit.value("v")).toThrow(new EvaluationLimit(message));
      expect(() => belowLimit.value("w")).toThrow(new EvaluationLimit(message));
      const atLimit = loadTestProgram(body, { useExplicitStack, stepsMax: 10 });
      expect([atLimit.value("v"), atLimit.value("w")]).toEqual([45, 0]);
      expect(atLimit.evaluation.call(asFn(atLimit.value("sum_to")), 9)).toBe(45);
      expect(loadTestProgram(body, { useExplicitStack, stepsMax: 50_001 }).value("far")).toBe(
        1250025000,
      );
      expect(() =>
        loadTestProgram(body, { useExplicitStack, stepsMax: 50_000 }).value("far"),
      ).toThrow(EvaluationLimit);
    },
  );

  test.for([false, true])(
    "an evaluation can be cancelled (explicit stack: %s)",
    (useExplicitStack) => {
      let pollCount = 0;
      const cancelled = () => {
        pollCount += 1;
        return pollCount === 3;
      };
      const program = loadTestProgram(`${deepBody}\n\nv = count(1000000)`, {
        useExplicitStack,
        cancelled,
      });
      expect(() => program.value("v")).toThrow(new EvaluationLimit("the run was cancelled"));
      expect(pollCount).toBe(3);
      expect(program.value("v")).toBe(0);
    },
  );

  test("an external function can call back into the evaluator at any recursion depth", () => {
    const host: { ask: (n: Value) => Value } = { ask: () => 0 };
    const body = `external def ask(n: Int) -> Int

def down(n: Int) -> Int:
  recur n:
    case _ if cmp_Int(n, 0) matches GT: down(n.sub(1)).add(ask(n))
    case _: ask(0)

def square(n: Int) -> Int: n.mul(n)

v = down(50000)`;
    const ask: External = { tag: "plain", value: (n) => host.ask(n ?? 0) };
    const program = loadTestProgram(body, { externals: toExternals({ ask }) });
    const square = asFn(program.value("square"));
    host.ask = (n) => program.evaluation.call(square, n);
    expect(program.value("v")).toBe((50000 * 50001 * 100001) / 6);
  });

  test("a host function that recurses forever raises a limit error", () => {
    const forever = (n: Value): Value => forever(n);
    const program = loadTestProgram("external def f(n: Int) -> Int\n\nv = f(1)", {
      externals: toExternals({ f: { tag: "plain", value: (n) => forever(n ?? 0) } }),
    });
    expect(() => program.value("v")).toThrow(EvaluationLimit);
  });

  test("an oversized number raises a limit error instead of crashing", () => {
    const program = loadTestProgram("v = shift_left_Int(1, 1000000000000)");
    expect(() => program.value("v")).toThrow(EvaluationLimit);
  });
});
