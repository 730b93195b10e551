import { fillMarkers } from "../../engine/markdown/fill-markers.ts";
import { findMarkerWarnings } from "../../engine/markdown/marker-warnings.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const mark = (target: string) => `<!-- receipts a/b ${target} -->?<!-- /receipts -->`;

const pages = [
  `\`\`\`{note}\n${mark("out.txt")}\n\`\`\`\n\nIt is {/* receipts a/b out.txt /1 */}?{/* /receipts */}\n`,
  "Title::\n\n  code\n\n.. receipts a/b t.csv\n.. /receipts\n\n  .. receipts a/b out.txt /1\n  .. |a| replace:: ?\n  .. /receipts\n",
  `!!! note\n\n    It is **${mark("out.txt /0")}**.\n\n    === "Tab"\n\n        ${mark("t.csv")}\n`,
  `<!-- Receipts -->\n\n> - Output: ${mark("out.txt")}\n\n\`\`\`md\n${mark("t.csv")}\n\`\`\`\n`,
  `<div>\n\n    <p>${mark("t.csv /0/n")}</p>\n\n</div>\n\n| a |\n| - |\n| ${mark("out.txt /1")} |\n`,
];

const outputs = new Map([
  ["out.txt", Buffer.from("10%\r100%\n<b> *a* | c\n")],
  ["t.csv", Buffer.from("n\n1_000\n")],
]);

/** `accept` rewrites the author's page, so one pass must leave it current, and an error must leave it unchanged. */
export const markerSubject: FuzzSubject = {
  name: "Markdown markers",
  inputs: mutatedTexts(pages),
  testRunCount: 100,
  check: async (page) => {
    findMarkerWarnings(page);
    const format = page.includes(".. receipts") ? "rest" : "markdown";
    const { text, errors } = await fillMarkers(page, async () => outputs, format);
    if (errors.length > 0) {
      assertThat(text === page, "a page with an error was changed");
      return "rejected";
    }
    const again = await fillMarkers(text, async () => outputs, format);
    assertThat(again.stale.length + again.errors.length === 0, "a filled page is not current");
    return "accepted";
  },
};
