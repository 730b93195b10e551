import { expect, test } from "vitest";
import { listTestFiles } from "../testing/test-files.ts";
import { programs } from "./test-programs.ts";

test("every path in neededOnlyBy is an existing test file", () => {
  const paths = programs.flatMap(({ neededOnlyBy = [] }) => neededOnlyBy);
  const files = listTestFiles();
  expect(paths).not.toEqual([]);
  expect(paths.filter((file) => !files.includes(file))).toEqual([]);
});
