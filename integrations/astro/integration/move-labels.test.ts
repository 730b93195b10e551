import { renderRecordedLabel } from "receipts/presentation/inline-html.ts";
import { builtInMessages } from "receipts/presentation/language/messages.ts";
import { expect, test } from "vitest";
import { moveRecordedLabels } from "./move-labels.ts";

const toHtml = (text: string) =>
  text
    .replaceAll("#", '<a class="receipts-figure" title="a > b">118</a>')
    .replaceAll("*", renderRecordedLabel("a", ["a"], builtInMessages.en));

test.for([
  ["#*&nbsp;ms. Next.", "#&nbsp;ms*. Next."],
  ["#* million rows per 1.5 s</p>", "# million rows per 1.5 s*</p>"],
  ["#* ms against # ms.", "# ms* against # ms."],
  ["#*% and #*%, so", "#%* and #%*, so"],
  ["<b>#*</b> m<sup>2</sup>.", "<b>#</b> m<sup>2</sup>*."],
  ["#*ミリ秒です。次", "#ミリ秒です*。次"],
  ["#*</td><td>ms</td>", "#*</td><td>ms</td>"],
] as const)("the label * of the figure # in %s is placed as in %s", ([before, after]) => {
  expect(moveRecordedLabels(toHtml(before))).toBe(toHtml(after));
});
