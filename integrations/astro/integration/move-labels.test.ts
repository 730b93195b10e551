import { renderRecordedLabel } from "receipts/presentation/inline-html.ts";
import { builtInMessages } from "receipts/presentation/language/messages.ts";
import { expect, test } from "vitest";
import { moveRecordedLabels } from "./move-labels.ts";

const toHtml = (text: string) =>
  text
    .replaceAll("#", '<a class="receipts-figure" title="a > b">118</a>')
    .replaceAll("*", renderRecordedLabel("a", ["a"], builtInMessages.en));

test.for([
  ["<p>#*&nbsp;ms. Next.</p><p># ms</p>", "<p>#&nbsp;ms. Next.*</p><p># ms</p>"],
  ["<p>#* ± #* ms</p><p>#*%</p>", "<p># ± # ms*</p><p>#%*</p>"],
  ["#*, #* or # sq. ft", "#, # or # sq. ft*"],
  [
    '<b>#*</b> <a title="<p>">m<sup>2</sup></a></p>',
    '<b>#</b> <a title="<p>">m<sup>2</sup></a>*</p>',
  ],
  ["#*ミリ秒です。</p>", "#ミリ秒です。*</p>"],
  ["<li>#* ms\n<ul><li>a", "<li># ms*\n<ul><li>a"],
  ['#* ms<script>"<p>"</script></p>', '# ms*<script>"<p>"</script></p>'],
  [
    "#* <!-- receipts a b /0 -->s<!-- /receipts --></p>",
    "# <!-- receipts a b /0 -->s<!-- /receipts -->*</p>",
  ],
  ["#* <!-- receipts a b --><table>", "#* <!-- receipts a b --><table>"],
  ["<p>#* s</p><p><a>a.csv</a>* in a caption</p>", "<p># s*</p><p><a>a.csv</a>* in a caption</p>"],
  ["#*</td><td>ms</td>", "#*</td><td>ms</td>"],
] as const)("the label * of the figure # in %s is placed as in %s", ([before, after]) => {
  expect(moveRecordedLabels(toHtml(before))).toBe(toHtml(after));
});
