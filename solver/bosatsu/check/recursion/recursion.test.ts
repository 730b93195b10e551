import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { runCheck } from "../checked.testing.ts";
import { checkRecursion } from "./recursion.ts";

type Program = { readonly head: string; readonly text: string };

/** The programs of a file, each with the line `# ...` above it. */
function readPrograms(file: string): readonly Program[] {
  const path = join(import.meta.dirname, "../../cases/recursion", file);
  const parts = readFileSync(path, "utf8").split(/^# (.*)\n/m);
  const programs: Program[] = [];
  for (let at = 1; at < parts.length; at += 2) {
    programs.push({ head: parts[at] ?? "", text: (parts[at + 1] ?? "").trimEnd() });
  }
  return programs;
}

describe("accepted recursions", () => {
  for (const { head, text } of readPrograms("accepted.programs")) {
    test(head, () => expect(runCheck(checkRecursion, text)).toEqual([]));
  }
});

describe("rejected recursions", () => {
  for (const [index, { head, text }] of readPrograms("refused.programs").entries()) {
    test(`${index + 1}: ${head}`, () => {
      expect(runCheck(checkRecursion, text).join(", ")).toBe(head);
    });
  }
});

test("the fixtures contain no duplicate programs", () => {
  const all = [...readPrograms("accepted.programs"), ...readPrograms("refused.programs")];
  expect(new Set(all.map(({ text }) => text)).size).toBe(all.length);
  expect(all.length).toBe(109);
});
