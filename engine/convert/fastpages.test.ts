import { expect, test } from "vitest";
import { convertText, formatJupyter, parseMdx } from "./convert.testing.ts";

function convertCells(...cells: readonly (readonly [type: string, source: string])[]) {
  const { mdx, notes } = convertText(formatJupyter(...cells), "2021-05-04-rain.ipynb");
  parseMdx(mdx);
  const [, front = "", body = ""] = /^---\n(.*?)\n---\n(.*)/s.exec(mdx) ?? [];
  const report = notes.map(({ place, message }) => `${place.replace(/^\S+ /, "")}: ${message}`);
  return { front, body: body.trim(), report };
}

const title = ["markdown", "# Rain"] as const;

test.each([
  ["import os\n#hide\nx", "#| include: false", "code and output"],
  ["# A comment\r\n  # hide \r\nx", "#| include: false", "code and output"],
  ["%matplotlib inline\nx\n#hide_input", "#| echo: false", "code"],
  ["#collapse\n# hide-output\nx", "#| output: false", "output"],
  ["#hide_input\n#hide_output\nx", "#| include: false", "code and output"],
])("the code cell %j gets %j, and is listed", (code, option, hidden) => {
  const { body, report } = convertCells(title, ["code", code]);
  expect(body.split("\n")[1]).toBe(option);
  expect(report.join()).toContain(`a deploy publishes this cell's hidden ${hidden}.`);
});

test.each([
  "#hide\nSECRET",
  "SECRET\n\n# hide",
  "#\u00a0hide\nSECRET",
  "# SECRET\n- toc: true\n#hide",
])("the Markdown cell %j is dropped and listed", (text) => {
  expect(convertCells(["markdown", text], title, ["markdown", "Text"])).toEqual({
    front: 'title: Rain\ndate: "2021-05-04"',
    body: "Text",
    report: ["cell 1: the whole cell, which has the line #hide"],
  });
});

test.each([
  ["code", "x\n# hide the axes"],
  ["code", "x  #hide"],
  ["markdown", "Text\n#hide_input"],
  ["markdown", "# Hide"],
  ["markdown", "Write `#hide`."],
])("the %s cell %j is not hidden", (type, text) => {
  const { body, report } = convertCells(title, [type, text]);
  expect(body.replace("\\#", "#")).toContain(text);
  expect(report).toEqual([]);
});

test("a header becomes front matter, and its other settings and lines are listed", () => {
  const header = `# "Rain: a count"
> 'Twelve wet days'

- toc:true
- hide: true
- author: Ana & Noor
- image: images/rain.png
- categories: [weather, 2021]

A remark.`;
  expect(convertCells(["markdown", "A badge"], ["markdown", header], ["markdown", "@ana"])).toEqual(
    {
      front: `title: "Rain: a count"
date: "2021-05-04"
description: Twelve wet days
author: Ana & Noor
categories:
  - weather
  - "2021"
draft: true`,
      body: "A badge\n\n@ana",
      report: [
        "cell 2:4: the field toc",
        expect.stringMatching(/^cell 2:5: the post is a draft/),
        "cell 2:7: the field image",
        "cell 2:10: the header's line A remark., which fastpages does not show",
        expect.stringMatching(/^cell 3:1: the citation/),
      ],
    },
  );
});

test.each([
  ["# Rain #1: [a] count", 'title: "Rain #1: [a] count"\ndate: "2021-05-04"'],
  ["#\u00a0Rain\n-\u00a0hide:\u00a0false", 'title: Rain\ndate: "2021-05-04"'],
  ["# Rain\n- hide: false", 'title: Rain\ndate: "2021-05-04"'],
  ["# Rain\n> Wet\n- date: 2020-01-02", 'title: Rain\ndate: "2020-01-02"\ndescription: Wet'],
])("the header %j gives %j", (header, front) => {
  expect(convertCells(["markdown", header])).toEqual({ front, body: "", report: [] });
});

test.each([
  [["# Fruit\n\n- apples: 3"]],
  [["# Fruit\n\n- comments: what buyers said"]],
  [["# Fruit\n\n> A quotation\n\nProse."]],
  [["Prose.", "# Fruit"]],
])("the cells %j have no header, and stay prose", (cells) => {
  const { body } = convertCells(...cells.map((text) => ["markdown", text] as const));
  expect(body).toBe(cells.join("\n\n"));
});

test("a link in a header's author, which the blog shows as typed, is listed", () => {
  expect(
    convertCells(["markdown", "# Rain\n- hide: false\n- author: <a href='/'>Ana</a>"]).report,
  ).toEqual(["cell 1:3: the markup in this field is shown as typed. Write plain text"]);
});

test("a hidden first heading is no header, and still hides its section", () => {
  expect(convertCells(["markdown", "# Notes {.hidden}"], ["markdown", "SECRET"]).body).toBe("");
});

test("YAML front matter wins over a header, whose field is listed", () => {
  const { front, report } = convertCells(title, ["markdown", "---\ntitle: Snow\n---"]);
  expect(front).toContain("title: Snow");
  expect(report).toEqual(["cell 1:1: the field title, which is set twice"]);
});

test.each([
  [["::: {.content-hidden}\n#hide", "SECRET", ":::"]],
  [["<!--\n# hide", "SECRET", "-->"]],
  [["# Notes {.hidden}\n#hide", "SECRET"]],
  [["::: {.content-hidden}", "# SECRET\n> SECRET\n- toc: true", ":::"]],
  [["<!--", "# SECRET\n- toc: true", "-->"]],
  [["# Rain\n- toc: true\n<!--\n- author: SECRET\n-->"]],
  [["# Rain\n- toc: true\n\n<!--", "SECRET", "-->"]],
  [["# SECRET {.hidden}\n- toc: true", "SECRET"]],
])("the markup in the cells %j hides its text, despite the flag or header", (cells) => {
  const { front, body } = convertCells(
    ...[...cells, "# End\n\nText"].map((text) => ["markdown", text] as const),
  );
  expect(front).not.toContain("SECRET");
  expect(body).toBe("# End\n\nText");
});

test.each(["---\n# hide\ndraft: true\n---", "# Rain\n- toc: true\n\n---\ndraft: true\n---"])(
  "the YAML in the cell %j keeps the post a draft",
  (text) => {
    expect(convertCells(["markdown", text]).front).toContain("draft: true");
  },
);

test("a section about settings stays prose after YAML front matter", () => {
  const text = "# Settings\n\nI use these:\n\n- toc: true";
  expect(convertCells(["raw", "---\ntitle: Snow\n---"], ["markdown", text]).body).toBe(text);
});

test("a setting in a code block does not make its cell a header", () => {
  const text = "# Settings\n\n```\n- toc: true\n```";
  expect(convertCells(["markdown", text]).body).toBe(text);
});

test("a title leaves out the closing signs of its heading", () => {
  expect(convertCells(["markdown", "# Rain in C# #"]).front).toContain("title: Rain in C#\n");
});

test.each([
  "> Wet [SECRET]{.hidden}",
  "> Wet <span hidden>SECRET</span>",
  "- categories: [Wet] <!-- SECRET -->",
])("the header's line %j loses its hidden text", (line) => {
  const { front } = convertCells(["markdown", `# Rain\n${line}\n- toc: true`]);
  expect(front).toMatch(/ Wet$/m);
  expect(front).not.toContain("SECRET");
});

test("YAML in a hidden cell keeps its settings, but shows no text", () => {
  const { front } = convertCells(title, [
    "markdown",
    "#hide\n\n---\ntitle: SECRET\ndraft: true\n---",
  ]);
  expect(front).toMatch(/^title: Rain\n.*draft: true/s);
});

test("a comment in YAML does not hide its fields", () => {
  expect(convertCells(["markdown", "---\n# hide\ntitle: Snow\n---"]).front).toContain("Snow");
});
