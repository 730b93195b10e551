import fc from "fast-check";
import { expect, test } from "vitest";
import { codePointCount, compareText, findLastText, findText } from "./text.ts";

// Strings of characters near the surrogate range. The halves of a surrogate pair may appear alone or together.
const aText = fc
  .array(
    fc.constantFrom("a", "b", "\u{1f44b}", "\u{10000}", "\ue000", "\uffff", "\ud83d", "\udc4b"),
    {
      maxLength: 6,
    },
  )
  .map((pieces) => pieces.join(""));

function toCodePoints(text: string): readonly number[] {
  return [...text].map((character) => character.codePointAt(0) ?? -1);
}

function compareLists(left: readonly number[], right: readonly number[]): number {
  for (const [at, point] of left.entries()) {
    const other = right[at];
    if (other === undefined) return 2;
    if (point !== other) return point < other ? 0 : 2;
  }
  return left.length < right.length ? 0 : 1;
}

test("property: string order is the order of the code point lists", () => {
  fc.assert(
    fc.property(aText, aText, (left, right) => {
      expect(compareText(left, right)).toEqual([
        compareLists(toCodePoints(left), toCodePoints(right)),
      ]);
    }),
    { numRuns: 2000 },
  );
});

test("property: length is the number of code points", () => {
  fc.assert(
    fc.property(aText, (text) => {
      expect(codePointCount(text)).toBe([...text].length);
    }),
  );
});

test("property: a substring is found where its code points occur", () => {
  fc.assert(
    fc.property(
      aText,
      aText.filter((part) => part !== ""),
      (text, part) => {
        const [haystack, needle] = [[...text], [...part]];
        const offsets = haystack
          .map((_, at) => at)
          .filter((at) => haystack.slice(at, at + needle.length).join() === needle.join())
          .map((at) => haystack.slice(0, at).join("").length);
        expect(findText(text, part, 0)).toBe(offsets.at(0) ?? -1);
        expect(findLastText(text, part)).toBe(offsets.at(-1) ?? -1);
      },
    ),
    { numRuns: 2000 },
  );
});
