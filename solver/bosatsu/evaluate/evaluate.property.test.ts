import fc from "fast-check";
import { expect, test } from "vitest";
import { compile } from "../compile.ts";
import type { Value } from "../tree/value.ts";
import { evaluate } from "./evaluate.ts";
import { predefExternals } from "./predef.ts";
import { randomPackage, randomProgram } from "./random-program.testing.ts";
import { interpretNaively } from "./reference-interpreter.testing.ts";

const library = compile([]).packages;
const externals = predefExternals(() => undefined);
const names = ["v0", "v1", "v2"];

/** Makes a value comparable. Functions are compared only by their presence. */
function toComparable(value: Value): unknown {
  if (typeof value === "function") return "function";
  return Array.isArray(value) ? value.map(toComparable) : value;
}

test("property: closures, the stack machine and the reference interpreter agree on random programs", () => {
  fc.assert(
    fc.property(randomProgram, (program) => {
      const packages = [...library, program];
      const reference = interpretNaively(packages, externals);
      const fast = evaluate(packages, externals);
      const deep = evaluate(packages, externals, { deep: true });
      const expected = names.map((name) => toComparable(reference(randomPackage, name)));
      expect(names.map((name) => toComparable(fast.value(randomPackage, name)))).toEqual(expected);
      expect(names.map((name) => toComparable(deep.value(randomPackage, name)))).toEqual(expected);
    }),
    { numRuns: 1500 },
  );
});
