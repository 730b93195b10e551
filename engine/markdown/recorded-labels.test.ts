import { expect, test } from "vitest";
import { updateRecordedLabels } from "./recorded-labels.ts";

const recorded = new Map([["a/b", true]]);
const [english, japanese] = ["(Based on recorded results.)", "（記録値に基づきます）"];

/** `@` is a recorded figure, `%` another one, `«…»` a marked block, and `§` and `¶` are the labels. */
function expand(page: string, format = "markdown"): string {
  const text = page
    .replaceAll("@", "<!-- receipts a/b a.json /n -->12<!-- /receipts -->")
    .replaceAll("%", "<!-- receipts a/c a.json /n -->7<!-- /receipts -->")
    .replaceAll("«", "<!-- receipts a/b a.txt -->")
    .replaceAll("»", "<!-- /receipts -->")
    .replaceAll("§", english)
    .replaceAll("¶", japanese);
  return format === "mdx" ? text.replaceAll("<!--", "{/*").replaceAll("-->", "*/}") : text;
}

// biome-ignore format: one case per line
const cases = [
  ["a paragraph", "It costs $@, takes @ ms\nand is @× faster than %. §\n\nIt has % rows.\n"],
  ["a Japanese paragraph", "費用は$@で、@ミリ秒かかります。¶\n"],
  ["a list", "- Sort: @ ms §\n  - Rows: %\n- Merge: @ §\n"],
  ["a quote", "> It takes @\n> ms. §\n"],
  ["a footnote", "Fast.[^1]\n\n[^1]: It takes @ ms. §\n"],
  ["a heading", "## In @ ms § {#time}\nText.\n"],
  ["an admonition", '!!! note "In @ ms §"\n\n    It takes @ ms. §\n'],
  ["a directive", ":::note\nIt takes @ ms. §\n:::\n"],
  ["an HTML table", "<table>\n<tr><td>@ ms §</td></tr>\n</table>\n"],
  ["components", "<Tabs>\n<Tab>\nIn @ ms. §\n</Tab>\n<Tab>In @ §</Tab>\n</Tabs>\n"],
  ["a table", "| a | b |\n|-|-|\n| @ ms | $@ |\n| % | % |\n\n§\n\nText.\n"],
  ["a block", "«\n\n```\n12\n```\n\n»\n\n§\n"],
  ["a block in a quote", "> «\n>\n> ```\n> 12\n> ```\n>\n> »\n>\n> §\n"],
  ["a block in a list, with CRLF", "- «\r\n\r\n  ```\r\n  12\r\n  ```\r\n\r\n  »\r\n\r\n  §\r\n\r\n- b\r\n"],
] as const;

test.for(
  cases.flatMap((each) => (["markdown", "mdx"] as const).map((it) => [it, ...each] as const)),
)("in %s, the label of %s is added once, and removed when it is not needed", ([format, , page]) => {
  const labelled = expand(page, format);
  const plain = expand(page.replaceAll(/[\s>]*[§¶]/g, ""), format);
  expect(updateRecordedLabels(plain, recorded, format).text).toBe(labelled);
  expect(updateRecordedLabels(labelled, recorded, format).stale).toEqual([]);
  expect(updateRecordedLabels(labelled, new Map(), format).text).toBe(plain);
});

test.for([
  ["wrapped", "> In @ ms. (Based on\n> recorded results.)", 0],
  ["in the other language", "In @ ms. ¶", 0],
  ["in a comment", "In @ ms. <!-- § -->", 1],
  ["in code", "In @ ms. `§`", 1],
  ["in a later paragraph", "In @ ms.\n\nIn % ms. §", 2],
] as const)("a label that is %s: %j has %i problems", ([, page, count]) => {
  expect(updateRecordedLabels(expand(page), recorded, "markdown").stale).toHaveLength(count);
});
