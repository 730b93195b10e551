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
    ["accepts a product's version", "PostgreSQL 16, Node.js 24.1 and Python 3.13.", undefined],
    ["accepts a version in Japanese text", "PostgreSQL 16では", undefined],
    ["accepts an HTTP status or version", "HTTP 503 over HTTP/1.1", undefined],
    [
      "accepts names that contain digits",
      "p99, p99.9, S3, IPv6, UUIDv7, SHA-256, x86-64",
      undefined,
    ],
    ["rejects a count next to a name", "The p99 is 12 ms on S3.", "12"],
    ["rejects a factor after a product", "It beats PostgreSQL 3 times.", "3"],
    ["rejects a decimal factor after a product", "It beats PostgreSQL 2.5× here.", "2"],
    ["rejects a large count after a product", "It sends PostgreSQL 16,000 rows.", "16"],
    ["rejects a number with a unit attached", "It takes 12ms.", "12"],
    ["rejects a factor with a prefix", "x10", "10"],
    ["rejects an amount after a currency code", "USD100", "100"],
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
