import { expect, test } from "vitest";
import { extractSections } from "./sections.ts";

const page = (body: string) => `<nav>Menu</nav><main><h1>Title</h1>${body}</main>`;
const extractTexts = (body: string) =>
  extractSections(page(body), "blog/a/").map(({ text }) => text);

test.each([
  ["adjacent spans", "<p><span>the ticket.</span><span>You</span></p>", "the ticket. You"],
  [
    "a caption and a cell",
    "<table><caption>2026</caption><tr><th>Member</th></tr></table>",
    "2026\nMember",
  ],
  [
    "two table rows",
    "<table><tr><td>a</td><td></td><td>b c</td></tr> <tr><td>d</td><td>e</td></tr></table>",
    "a · b c\nd · e",
  ],
  ["a flag", '<code>[<span class="flag">--runs</span>=2]</code>', "[--runs=2]"],
  ["text before a block", "time<div>beside</div>", "time beside"],
  ["inline markup", "<p>re<em>run</em> <code>it</code>.</p>", "rerun it."],
  [
    "highlighted code",
    "<pre><span>pg_snapshot</span><span>_xmin</span>(&#x3C;a&gt;)</pre>",
    "pg_snapshot_xmin(<a>)",
  ],
  ["an element with > in an attribute", '<p data-sql="id > 1" title="a > b">c</p>', "c"],
  ["a whole source file", '<p>a</p><pre class="numbered">b</pre>', "a"],
])(
  "the search text extracted from %s has spaces between words, but not inside them",
  (_, body, text) => {
    expect(extractTexts(body)).toEqual([text]);
  },
);

const linkItem = '<li><b>Next:</b> read <a href="b/">the guide</a>.</li>';

test.each([
  ["items that each have a link", `<ul>\n${linkItem}\n${linkItem}</ul>`, true],
  ["links under a bold label", `<p><strong>Guides</strong></p><ul>${linkItem}</ul>`, true],
  ["a sentence that starts in bold", `<p><strong>A</strong> b.</p><ul>${linkItem}</ul>`, undefined],
  ["an item without a link", `<ul><li>A fact.</li>${linkItem}</ul>`, undefined],
  ["a paragraph after the links", `<ul>${linkItem}</ul><p>A fact.</p>`, undefined],
  ["a link in a paragraph", '<p><a href="b/">The guide</a></p>', undefined],
])("a section with %s is a list of links only if it has no other text", (_, body, isLinkList) => {
  expect(extractSections(page(body), "blog/a/").map((it) => it.isLinkList)).toEqual([isLinkList]);
});

test("a redirect page, which has no main element, yields no sections", () => {
  expect(extractSections("<p>Moved</p>", "a/")).toEqual([]);
});

test.for([
  ["Outbox: Title", "Outbox: Title"],
  ["Another text", "Title"],
])("a page whose metadata has the title %s is indexed as %s", ([metadata, title]) => {
  const html = `<meta property="og:title" content="${metadata}">${page("a")}`;
  expect(extractSections(html, "blog/a/").map((it) => it.title)).toEqual([title]);
});

test("a transcript is not indexed, even in a fold", () => {
  const transcript = '<figure class="transcript"><pre>b</pre></figure>';
  expect(extractTexts(`<details class="fold">a${transcript}</details>`)).toEqual(["a"]);
});

test("an h3 heading starts a new section only on documentation pages", () => {
  const extractUrls = (url: string) =>
    extractSections(page('a<h2 id="b">B</h2><h3 id="c">C</h3>'), url).map((it) => it.address);
  expect(extractUrls("docs/x/")).toEqual(["docs/x/", "docs/x/#b", "docs/x/#c"]);
  expect(extractUrls("blog/x/")).toEqual(["blog/x/", "blog/x/#b"]);
});

test("a section has the last breadcrumb as its group, and an h3 has its h2 as its parent", () => {
  const crumbs = '<nav class="crumbs"><ol><li>Home</li><li>Docs</li><li>Project</li></ol></nav>';
  const body = '<h2 id="a">A</h2><h3 id="b">B</h3><h3 id="c">C</h3><h2 id="d">D</h2>';
  const sections = extractSections(page(crumbs + body), "docs/x/");
  expect(
    sections.map(({ group, parent = "", heading }) => `${group}/${parent}/${heading}`),
  ).toEqual(["Project//A", "Project/A/B", "Project/A/C", "Project//D"]);
});
