import { expect, test } from "vitest";
import { formatStepFragment, parseStepFragment } from "./step-fragment.ts";

test("parsing a formatted step returns the same step", () => {
  const step = { schedule: "schedule-interleaving-overtaking", step: 4 };
  expect(parseStepFragment(formatStepFragment(step))).toEqual(step);
});

test.each(["", "a", "a:", "a:x", "a:-1", "a:12345", "A:1", "<b>:1", `${"a".repeat(101)}:1`])(
  'returns undefined for the invalid fragment "%s"',
  (fragment) => {
    expect(parseStepFragment(fragment)).toBeUndefined();
  },
);
