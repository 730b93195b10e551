import { expect, test } from "vitest";
import { convertText, formatJupyter, parseMdx } from "./convert.testing.ts";
import { convertDate } from "./mdx/dates.ts";

const cell = (code: string, info = "{python}") => `\`\`\`${info}\n${code}\n\`\`\``;

/** The body starts at line 6. */
function convertBody(body: string, field = "") {
  return summarize(`---\ntitle: Tea\ndate: 2026-03-04\n${field}\n---\n${body}\n`);
}

function summarize(content: string, file?: string) {
  const { mdx, notes } = convertText(content, file);
  parseMdx(mdx);
  const report = notes
    .map(({ place, kind, message }) => `${place}: ${kind}: ${message}`)
    .join("\n");
  return { mdx, body: mdx.slice(mdx.indexOf("\n---\n") + 5).trim(), report };
}

test.each([
  [
    "braces and prices",
    "{2, 4} and {n=3} cost $3 to $9, <4",
    "\\{2, 4} and \\{n=3} cost \\$3 to \\$9, \\<4",
  ],
  ["a paragraph that starts with import", "import duty", "&#x69;mport duty"],
  [
    "a formula with a line like a list item",
    "It is\n$$c = 2\n+ 4$$\nhere.",
    "It is\n\n$$\nc = 2\n+ 4\n$$\n\nhere.",
  ],
  ["a quoted formula with a greater-than sign", "> $$a\n> > b$$", "> $$\n> a\n> > b\n> $$"],
  [
    "a formula with bars in a table",
    "| a |\n|-|\n| $|x|$ |",
    "| a |\n| - |\n| $\\vert{}x\\vert{}$ |",
  ],
  ["a TeX environment", "\\begin{align}a\\end{align}", "$$\n\\begin{align}a\\end{align}\n$$"],
  [
    "HTML",
    "a<BR>b<sub>2</sub> <a href='https://example.com'>c</a>",
    "a<br />b<sub>2</sub> [c](https://example.com)",
  ],
  [
    "an initial, a page and a letter in a line",
    "B. Russell,\np. 12, case a. too",
    "B. Russell,\np. 12, case a. too",
  ],
  ["a list of one caption", cell("#| fig-cap: [May]\nx"), cell('#| fig-cap: "May"\nx')],
  ["a late #hide in a .qmd cell", cell("x\n#hide"), cell("x\n#hide")],
  ["a colon after bold text", "**Cups**: three", "**Cups**: three"],
  [
    "a callout with a heading",
    "::: callout-tip\n## Milk\n- a\n:::\nb",
    "> **Milk**\n>\n> - a\n\nb",
  ],
  ["a callout with a title", '::: {.callout-tip title="1. $x$"}\na\n:::', "> **1. $x$**\n>\n> a"],
  [
    "a caption",
    "![A $v$](https://example.com/a.png)",
    "![A v](https://example.com/a.png)\n\nA $v$",
  ],
  [
    "markup in code",
    `\`<!-- $a$ -->\`\n\n${cell("::: hidden", "md")}`,
    `\`<!-- $a$ -->\`\n\n${cell("::: hidden", "md")}`,
  ],
  [
    "a footnote before a cell that changes its value",
    `a^[\`{python} n\`]\n\n${cell("n = 2")}`,
    `a[^note-1]\n\n[^note-1]: \`{python} n\`\n\n${cell("n = 2")}`,
  ],
  ["a cell with eval: false", cell("#| eval: false\nx"), cell("x", "python")],
  [
    "a folded cell",
    cell("#|code-fold:show\n#| code-summary: 'A: b'\nx"),
    cell('#| code-fold: "show"\n#| code-summary: "A: b"\nx'),
  ],
])("a post with %s is converted without a note", (_, source, body) => {
  expect(convertBody(source)).toMatchObject({ body, report: "" });
});

test.each([
  "<!-- SECRET -->",
  `<!-- ${cell("SECRET")} -->\n\n<!-- SECRET -->`,
  "<!-- a -->\n[//]: # (SECRET)",
  "<!-- a --> \n<!-- b -->\n[//]: # (SECRET)",
  "[^unused]: SECRET",
  "[SECRET [a [b [c]]] `]`]{.hidden}",
  "[SECRET](https://example.com){.d-none}",
  "`SECRET`{=latex}",
  "::: notes\nSECRET\n:::",
  `:::: {.content-hidden}\n::: callout-tip\na\n:::\n${cell("SECRET")}\n::::`,
  '::: {.content-visible\nwhen-profile="staff"}\nSECRET\n:::',
  '::: {.content-visible when-format="html" when-meta="a"}\nSECRET\n:::',
  "<div style='display : none'><div>a</div>\n\nSECRET</DIV>",
  "<div hidden>\n\n::: hidden\n</div>SECRET\n:::",
  "<div>\n\n    <!-- a\n\nSECRET -->\n</div>",
  "<script>SECRET</script>",
  "\\begin{comment}\nSECRET\n\\end{comment}",
  `\\begin{comment}\n${cell("SECRET")}\n\\end{comment}`,
  "::: box\n## A {.hidden}\n### B\nSECRET\n:::",
  "---\nremark: SECRET\n---",
  cell("SECRET", "{=html}"),
  cell("SECRET", "{.python .hidden}"),
  cell("SECRET", "{r setup, include=FALSE}"),
  cell("#| echo: !expr a\nSECRET", "{r}"),
  cell("#| eval: false\n#| echo: false\nSECRET"),
  cell("#| eval: false\n#| hide\nSECRET"),
  cell("#| tags: [remove-cell]\nSECRET"),
])("the hidden text in %j is dropped and listed, and the text around it stays", (hidden) => {
  const { mdx, body, report } = convertBody(`Before\n\n${hidden}\n\nAfter`);
  expect(body).toBe("Before\n\nAfter");
  expect(mdx).not.toContain("SECRET");
  expect(report).toMatch(/^post.qmd:[89]\b/);
});

test.each([
  ["a\n@smith", "7: task: the citation @smith"],
  ["@fig-a\n@fig-a", "7: task: the cross-reference @fig-a"],
  ["{{< include _a.qmd >}}", "6: task: {{< include _a.qmd >}} is dropped"],
  ["[a](../b/index.qmd)", "6: task: the link to ../b/index.qmd"],
  ["![a](attachment:b.png)", "6: task: the picture attachment:b.png is an attachment"],
  ["a  b\n--- ---\n1  2", "7: task: this table is shown as text"],
  ["Tea\n: A drink", "7: task: the colon of this caption or definition"],
  ["::: {.callout-note} Some words\n:::", "6: task: the line ::: {.callout-note} Some words"],
  ["::: hidden\na\n\nb", "6-9: task: this hidden block has no end"],
  ["**お茶。**です", "6: task: the markup **お茶。**です is shown as typed"],
  ["`r 1 + 1`", "6: task: the inline value r 1 + 1"],
  [cell("x\n!pip install a"), "8: task: only IPython can execute !pip install a"],
  [cell("#| tbl-cap: Cups\nx"), "7: task: the option tbl-cap: Cups"],
  [
    cell("#| include: false\nx"),
    "6-9: task: a deploy publishes this cell's hidden code and output",
  ],
  [
    cell("#| fig-cap: [May, June]\nx"),
    '7: task: the option fig-cap: ["May","June"] became "May June"',
  ],
  [cell("#| fig-alt:\n#|  - A\n#|  - B\nx"), '7: task: the option fig-alt: ["A","B"] became "A B"'],
  [cell("#| echo: fenced\nx"), "7: task: the option echo: fenced became true"],
  [cell("#| eval: [1]\nx"), '7: task: the option eval: ["1"] became false'],
  ...["a.", "#.", "iv)", "II.", "A)", "A. ", "(a)", "(1)", "(@)"].map((marker) => [
    `${marker} 12\n${marker} 14`,
    `6: task: the list with the marker ${marker.trim()} is`,
  ]),
  ["1. Tea\n   a. Green", "7: task: the list with the marker a."],
  ["> Tea\n>\n> a. Green", "8: task: the list with the marker a."],
  [cell("x", "{julia}"), "6-8: task: this {julia} cell is not executed"],
])("%j is listed at line %s", (source, note) => {
  expect(convertBody(source).report).toContain(`post.qmd:${note}`);
});

test("a listing loses the attribute that would execute it, and its post is no notebook", () => {
  const { mdx, body } = convertBody(cell("ls", "sh receipt=a"));
  expect(body).toBe(cell("ls", "sh"));
  expect(mdx).not.toContain("receipt");
});

test.each(["execute: {eval: false}", "format: {html: {eval: no}}", "execute: {enabled: false}"])(
  "with %s, only a cell that overrides it is executed",
  (field) => {
    const { body } = convertBody(
      `\`{python} c\`\n\n${cell("a")}\n${cell("#| eval: true\nb")}`,
      field,
    );
    expect(body).toBe(`\`c\`\n\n${cell("a", "python")}\n\n${cell("b")}`);
  },
);

test("front matter keeps its texts as they were typed", () => {
  const fields =
    "title: 3.10\nsubtitle: A\ndescription: B <!-- c -->\nauthor: [{name: {given: D, family: E}}]\ntags: [2026]\ndraft: yes";
  expect(convertText(`---\n${fields}\n---\n`).mdx).toBe(
    '---\ntitle: "3.10"\ndescription: A — B\nauthor: D E\ncategories:\n  - "2026"\ndraft: true\n---\n\n',
  );
});

test.each([
  ["2026-3-4T23:00-08:00", "2026-03-04"],
  ["Sept. 4th, 2026", "2026-09-04"],
  ["4 March 2026", "2026-03-04"],
  ["13.03.2026", "2026-03-13"],
  ["03/04/2026", undefined],
  ["February 30, 2026", undefined],
  ["last-modified", undefined],
])("the date %s becomes %s", (text, date) => {
  expect(convertDate(text)).toBe(date);
});

test.each(["12/03/2026", "03/12/2026", "1.12.2026"])(
  "the ambiguous date %s is listed, and neither guessed nor taken from the file's name",
  (date) => {
    const { mdx, report } = summarize(
      `---\ntitle: Tea\ndate: ${date}\n---\n`,
      "2021-05-04-tea.qmd",
    );
    expect(mdx).toContain(date);
    expect(report).toContain(`:3: task: the date ${date} is unclear`);
  },
);

test("CRLF changes neither the post nor the report", () => {
  const post = `---\ndraft: true\n---\n\n::: hidden\na\n:::\n\n${cell("#| echo: false\nx")}\n`;
  expect(summarize(post.replaceAll("\n", "\r\n"))).toEqual(summarize(post));
});

test("only the code cells of a Jupyter file are executed, and its hidden cells stay hidden", () => {
  const notebook = formatJupyter(
    ["raw", "---\ntitle: Tea\ndate: 2026-03-04\n---"],
    ["markdown", "```{python}\nlisted"],
    ["code", "a = '```'\n%time a", { tags: ["hide-input"] }],
    ["code", "SECRET", { tags: ["remove-cell"] }],
    ["markdown", "SECRET", { tags: ["remove_cell"] }],
    ["raw", "::: box\nSECRET\n:::", { tags: ["remove-cell"] }],
    ["markdown", "::: {.notes}"],
    ["code", "SECRET"],
    ["markdown", ":::"],
  );
  const { body, report } = summarize(notebook, "post.ipynb");
  expect(body).toBe(
    `${cell("listed", "python")}\n\n\`${cell("#| echo: false\na = '```'\n%time a")}\``,
  );
  expect(report.match(/cells? [\d:-]+ \w+/g)).toEqual([
    "cell 3:1-2: task",
    "cell 3:2: task",
    "cell 4:1: dropped",
    "cell 5: dropped",
    "cell 6: dropped",
    "cells 7-9: dropped",
  ]);
});

test.each([
  ["post.qmd:1-3: the front matter is invalid", "---\ndraft: [true\n---\n"],
  ["post.qmd:1: the front matter is not closed", "---\ndraft: true\n\nText"],
  ["post.qmd:1: the code block is not closed", `\`\`\`sh\nls\n\n${cell("#| echo: false\nx")}`],
  ["post.qmd:3: the code block is not closed", `- a\n\n  ${cell("#| echo: false\nx")}`],
  ["post.qmd has more than 500000 characters", "a".repeat(500_001)],
  ["post.qmd is empty", "\n"],
  ["post.ipynb is not a Jupyter notebook of version 4 (/cells", '{"worksheets": []}'],
])("a post is refused with the message %j", (message, content) => {
  expect(() => convertText(content, message.split(/[: ]/)[0])).toThrow(message);
});

test.for([
  ['<img src="https://example.org/a.png" alt="A" width="200">', ["the attribute width=200"]],
  [
    '<a href="https://example.org/a" class="wide" download>A</a>',
    ["the attribute wide", "the attribute download"],
  ],
  ['<a href="https://example.org/" target="_blank">A</a>', ["the attribute target=_blank"]],
  ['<img src="https://example.org/a.png" alt="A" title="B">', []],
] as const)(
  "the report lists the attributes of %s that Markdown cannot hold",
  ([html, expected]) => {
    const { notes } = convertText(`---\ntitle: Tea\ndate: 2026-03-04\n---\n\nSee ${html}.\n`);
    expect(notes.map(({ message }) => message)).toEqual(expected);
  },
);
