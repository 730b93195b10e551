import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { runCheck } from "../checked.testing.ts";
import { checkRecursion } from "./recursion.ts";

type Program = { readonly heading: string; readonly text: string };

/** Reads the programs in a fixture file, each with the `# ...` heading above it. */
function readPrograms(file: string): readonly Program[] {
  const path = join(import.meta.dirname, "../../cases/recursion", file);
  const parts = readFileSync(path, "utf8").split(/^# (.*)\n/m);
  const programs: Program[] = [];
  for (let index = 1; index < parts.length; index += 2) {
    programs.push({ heading: parts[index] ?? "", text: (parts[index + 1] ?? "").trimEnd() });
  }
  return programs;
}

describe("recursive programs that the termination check accepts", () => {
  for (const { heading, text } of readPrograms("accepted.programs")) {
    test(heading, () => expect(runCheck(checkRecursion, text)).toEqual([]));
  }
});

describe("recursive programs that the termination check rejects", () => {
  for (const [index, { heading, text }] of readPrograms("refused.programs").entries()) {
    test(`${index + 1}: ${heading}`, () => {
      expect(runCheck(checkRecursion, text).join(", ")).toBe(heading);
    });
  }
});

test("the recursion fixture files contain no duplicate programs", () => {
  const all = [...readPrograms("accepted.programs"), ...readPrograms("refused.programs")];
  expect(new Set(all.map(({ text }) => text)).size).toBe(all.length);
  expect(all.length).toBe(109);
});
