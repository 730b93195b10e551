import { expect, test } from "vitest";
import { checkReceiptPlacement } from "./receipt-placement.ts";

const file = { path: "/somewhere/content/notes/en/a.mdx", data: {} };
const receipt = {
  type: "mdxJsxFlowElement",
  name: "Receipt",
  position: { start: { line: 12, column: 1 } },
};
const heading = { type: "heading" };
const paragraph = { type: "paragraph" };

test.each([
  ["is accepted after a paragraph", [heading, paragraph, receipt], true],
  ["is rejected directly after a heading", [paragraph, heading, receipt], false],
  ["is rejected at the start of a page", [receipt, paragraph], false],
])("a Receipt component %s", (_, children, isValid) => {
  const check = () => checkReceiptPlacement()({ type: "root", children }, file);
  if (isValid) expect(check).not.toThrow();
  else expect(check).toThrow("content/notes/en/a.mdx:12: put the receipt after the sentence");
});
