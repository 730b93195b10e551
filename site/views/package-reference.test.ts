import { expect, test } from "vitest";
import {
  formatDeclaration,
  getFirstSentence,
  getPackagePath,
  splitParagraphs,
} from "./package-reference.ts";

test.each([
  ["", ""],
  ["No end", "No end"],
  ["Items by\nnumber. More.", "Items by\nnumber."],
  ["Like `Yichus.IO`, but not. More.", "Like `Yichus.IO`, but not."],
  ["Programs that do something: values that say what.", "Programs that do something."],
  ["One.\n\nTwo.", "One."],
])("extracts the first sentence of the comment %j", (comment, first) => {
  expect(getFirstSentence(comment)).toBe(first);
});

test("splits a comment into paragraphs at blank lines", () => {
  expect(splitParagraphs("a\nb\n\n\nc")).toEqual(["a\nb", "c"]);
});

test("lowercases the package name in the path of its page", () => {
  expect(getPackagePath("Bosatsu/Num/Int64")).toBe("library/bosatsu/num/int64");
});

test("formats a function's declaration with its parameter names", () => {
  const value = { name: "add", type: "(Int, Int) -> Int", about: "" };
  expect(formatDeclaration({ ...value, parameters: ["a", "b"] })).toBe(
    "# add(a, b)\nadd: (Int, Int) -> Int",
  );
  expect(formatDeclaration({ ...value, parameters: [] })).toBe("add: (Int, Int) -> Int");
});
