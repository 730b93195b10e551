import { expect, test } from "vitest";
import { renderHtml } from "./html.ts";
import { element, type Markup } from "./markup.ts";

const cases: readonly (readonly [string, Markup, string])[] = [
  ["renders plain text", "a", "a"],
  ["renders undefined as an empty string", undefined, ""],
  ["flattens nested lists", ["a", ["b", undefined], "c"], "abc"],
  ["renders nested elements", element("p", {}, "a", element("b", {}, "c")), "<p>a<b>c</b></p>"],
  [
    "renders string, number and boolean attributes",
    element("g", { class: "x", y: 0, hidden: true, z: false }),
    '<g class="x" y="0" hidden></g>',
  ],
  ["renders a void element without a closing tag", element("br"), "<br>"],
  [
    "escapes HTML in text",
    element("p", {}, '</p><script>&"'),
    "<p>&lt;/p&gt;&lt;script&gt;&amp;&quot;</p>",
  ],
  [
    "escapes HTML in an attribute value",
    element("p", { title: '"><script>' }),
    '<p title="&quot;&gt;&lt;script&gt;"></p>',
  ],
];

test.each(cases)("%s", (_, markup, html) => {
  expect(renderHtml(markup)).toBe(html);
});
