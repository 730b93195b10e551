import type { Value } from "../tree/value.ts";
import type { AssertionLocation, AssertionTracker } from "./assertion-locations.ts";
import { asData, getField, listToArray } from "./data.ts";

/** A line of a test report: a suite or an assertion, with its nesting depth. */
export type TestLine =
  | Readonly<Suite>
  | {
      readonly tag: "assertion";
      readonly depth: number;
      readonly passed: boolean;
      readonly message: string;
      /** `undefined` unless positions were recorded. */
      readonly location: AssertionLocation | undefined;
    };

/** A test suite. `passed` and `failed` count its assertions, including those of nested suites. */
type Suite = { tag: "suite"; depth: number; name: string; passed: number; failed: number };

export type FailedAssertion = {
  /** The names of the enclosing suites, outermost first. */
  readonly suites: readonly string[];
  readonly message: string;
};

/** The index of the constructor `Assertion`. */
const assertionIndex = 0;

/** Flattens a `Test` value into lines, without recursion, since suites may nest deeply. */
export function flattenTest(test: Value, assertionTracker?: AssertionTracker): readonly TestLine[] {
  const lines: TestLine[] = [];
  const suites: Suite[] = [];
  const stack: { readonly value: Value; readonly depth: number }[] = [{ value: test, depth: 0 }];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { depth } = next;
    const data = asData(next.value);
    suites.length = depth;
    if (data[0] === assertionIndex) {
      const passed = getField(data, 1) === true;
      const message = String(getField(data, 2));
      lines.push({
        tag: "assertion",
        depth,
        passed,
        message,
        location: assertionTracker?.getLocation(data),
      });
      for (const suite of suites) suite[passed ? "passed" : "failed"] += 1;
    } else {
      const name = String(getField(data, 1));
      const suite: Suite = { tag: "suite", depth, name, passed: 0, failed: 0 };
      lines.push(suite);
      suites.push(suite);
      const children = listToArray(getField(data, 2)).map((value) => ({ value, depth: depth + 1 }));
      for (const each of children.reverse()) stack.push(each);
    }
  }
  return lines;
}

export function countPassed(lines: readonly TestLine[]): number {
  return lines.filter((line) => line.tag === "assertion" && line.passed).length;
}

export function collectFailures(lines: readonly TestLine[]): readonly FailedAssertion[] {
  const failures: FailedAssertion[] = [];
  const suites: string[] = [];
  for (const line of lines) {
    suites.length = line.depth;
    if (line.tag === "suite") suites.push(line.name);
    else if (!line.passed) failures.push({ suites: [...suites], message: line.message });
  }
  return failures;
}
