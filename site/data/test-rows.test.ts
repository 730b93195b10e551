import { expect, test } from "vitest";
import { buildTestRows } from "./test-rows.ts";

test("a package's row lists its second-level test suites, or its top-level suite if it has no others", () => {
  const suite = (depth: number, name: string) => ({ depth, name, passed: 1, failed: 0 });
  const counts = { passed: 2, failed: 1, failures: [] };
  const tests = {
    schema: "yichus.tests/1" as const,
    passed: 4,
    failed: 2,
    packages: [
      {
        package: "A",
        ...counts,
        suites: [suite(0, "all"), suite(1, "one"), suite(2, "deep"), suite(1, "two")],
      },
      { package: "B", ...counts, suites: [suite(0, "alone")] },
    ],
    untested: [],
  };
  expect(buildTestRows(tests)).toEqual([
    { name: "A", pointer: "/packages/0", failed: 1, suiteNames: ["one", "two"] },
    { name: "B", pointer: "/packages/1", failed: 1, suiteNames: ["alone"] },
  ]);
});
