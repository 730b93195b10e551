import type { Value } from "../tree/value.ts";
import { dataOf, fieldOf, itemsOf } from "./data.ts";
import type { AssertionPlace, TestPlaces } from "./test-places.ts";

/** A line of a test report: a suite or an assertion, with its nesting depth. */
export type TestLine =
  | Readonly<Suite>
  | {
      readonly tag: "assertion";
      readonly depth: number;
      readonly passed: boolean;
      readonly message: string;
      /** `undefined` unless positions were recorded. */
      readonly place: AssertionPlace | undefined;
    };

/** `passed` and `failed` count its assertions at any depth. */
type Suite = { tag: "suite"; depth: number; name: string; passed: number; failed: number };

export type FailedAssertion = {
  /** The names of the suites around it, from the outside. */
  readonly suites: readonly string[];
  readonly message: string;
};

/** The index of the constructor `Assertion`. */
const assertion = 0;

/** Flattens a `Test` value into lines, without recursion, since suites may nest deeply. */
export function testLines(test: Value, places?: TestPlaces): readonly TestLine[] {
  const lines: TestLine[] = [];
  const suites: Suite[] = [];
  const left: { readonly value: Value; readonly depth: number }[] = [{ value: test, depth: 0 }];
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    const { depth } = next;
    const data = dataOf(next.value);
    suites.length = depth;
    if (data[0] === assertion) {
      const passed = fieldOf(data, 1) === true;
      const message = String(fieldOf(data, 2));
      lines.push({ tag: "assertion", depth, passed, message, place: places?.of(data) });
      for (const suite of suites) suite[passed ? "passed" : "failed"] += 1;
    } else {
      const name = String(fieldOf(data, 1));
      const suite: Suite = { tag: "suite", depth, name, passed: 0, failed: 0 };
      lines.push(suite);
      suites.push(suite);
      const inside = itemsOf(fieldOf(data, 2)).map((value) => ({ value, depth: depth + 1 }));
      for (const each of inside.reverse()) left.push(each);
    }
  }
  return lines;
}

export function passedIn(lines: readonly TestLine[]): number {
  return lines.filter((line) => line.tag === "assertion" && line.passed).length;
}

export function failuresIn(lines: readonly TestLine[]): readonly FailedAssertion[] {
  const failures: FailedAssertion[] = [];
  const suites: string[] = [];
  for (const line of lines) {
    suites.length = line.depth;
    if (line.tag === "suite") suites.push(line.name);
    else if (!line.passed) failures.push({ suites: [...suites], message: line.message });
  }
  return failures;
}
