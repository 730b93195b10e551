import { describe, expect, test } from "vitest";
import { componentPositions } from "./component-positions.ts";
import { rejectHardCodedNumbers } from "./hard-coded-numbers.ts";
import type { TreeNode } from "./tree.ts";

const file = { path: "/somewhere/content/posts/en/a.mdx", data: {} };
const position = { start: { line: 12, column: 1 } };

function paragraph(...children: TreeNode[]): TreeNode {
  return { type: "root", children: [{ type: "paragraph", children }] };
}

describe("the check for hard-coded numbers in prose", () => {
  test.each([
    ["accepts a spelled-out number", "Five were admitted.", undefined],
    ["rejects a count in digits", "All 5 were admitted.", "5"],
    ["rejects a count in Japanese text", "受理は5件。", "5"],
    ["accepts 1 to 3 with a Japanese counter", "2人とも1回だけ読む。3つ目は待つ。", undefined],
    ["rejects a larger Japanese count whose last digit is between 1 and 3", "受理は12件。", "12"],
    ["accepts a year", "O’Neil, 1986", undefined],
    ["accepts a Japanese year", "2026年の話", undefined],
    ["rejects a longer number that starts like a year", "in 19861", "19861"],
    ["accepts the number of a standard", "ISO 4217 and RFC 6901", undefined],
    ["rejects a count next to a year", "In 1986, 3 of them", "3"],
  ])("%s", (_, value, digits) => {
    const check = () =>
      rejectHardCodedNumbers()(paragraph({ type: "text", value, position }), file);
    if (digits === undefined) expect(check).not.toThrow();
    else expect(check).toThrow(`content/posts/en/a.mdx:12: the number ${digits} is typed`);
  });

  test("ignores inline code", () => {
    const tree = paragraph({ type: "inlineCode", value: "42", position });
    expect(() => rejectHardCodedNumbers()(tree, file)).not.toThrow();
  });
});

describe("componentPositions", () => {
  test("adds the source location to components, but not to HTML elements", () => {
    const figure: TreeNode = { type: "mdxJsxTextElement", name: "Figure", position };
    const plain: TreeNode = { type: "mdxJsxTextElement", name: "span", position };
    componentPositions()(paragraph(figure, plain), file);
    expect(figure.attributes?.map(({ name, value }) => `${name}=${value}`)).toEqual([
      "where=content/posts/en/a.mdx:12",
    ]);
    expect(plain.attributes).toBeUndefined();
  });
});
