import { expect, test } from "vitest";
import { fillMarkers } from "./fill-markers.ts";
import type { PageFormat } from "./marker-syntax.ts";
import { findMarkerWarnings } from "./marker-warnings.ts";

const files = {
  "n.txt": "99\n",
  "signs.txt": "{{ id }} <5\n1. *a* |b| c_ d_e::\n",
  "t.csv": "route,n\n/{id},\n",
  "colons.txt": "10:100:3 a:x:b 12:30:45+01:00 http://a/b:c:d --all\n",
  "colons.csv": "n\n1:100:3\n",
  "heading.csv": "n\n",
  "code.txt": "{a}\n\n.. /receipts\n",
  "fence.txt": "```\n",
  "empty.txt": "",
};
const outputs = new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]));

const fill = (text: string, format: PageFormat) =>
  fillMarkers(text, async (id) => (id === "a/b" ? outputs : "unknown run"), format);
const html = (target: string, content = "?") =>
  `<!-- receipts a/b ${target} -->${content}<!-- /receipts -->`;
const mdx = (target: string, content = "?") =>
  `{/* receipts a/b ${target} */}${content}{/* /receipts */}`;
const rest = (target: string, content = "\n\n?\n\n") =>
  `.. receipts a/b ${target}${content}.. /receipts\n`;
const indent = (text: string) => text.replaceAll(/^(?=.)/gm, "   ");
const [inHtml, inMdx, inRest] = [html("n.txt /0"), mdx("n.txt /0"), rest("n.txt /0")];
const escaped = "&#123;&#123; id &#125;&#125; &lt;5";

async function expectFilled(before: string, after: string, format: PageFormat): Promise<void> {
  expect(await fill(before, format)).toMatchObject({ text: after, errors: [] });
  expect(await fill(after, format)).toEqual({ text: after, stale: [], errors: [] });
}

test.for([
  ["mdx", `We sold ${inMdx}.`],
  ["mdx", `We sold ${inHtml}.`],
  ["mdx", `<Tabs>\n\n        ${inMdx}\n\n</Tabs>\n\n    text`],
  ["mdx", `Text\n\n    ${inMdx}`],
  ["mdx", `\`\`\`mdx-code-block\n<b>${inMdx}</b>\n\`\`\``],
  ["markdown", `We sold ${inMdx.replaceAll("* ", "*").replaceAll(" *", "*")}.`],
  ["markdown", `\`\`\`{note}\nWe sold ${inHtml}.\n\`\`\``],
  ["markdown", `~~~{admonition} Sold: ${inHtml}\n:class: tip\n~~~`],
  ["markdown", `\`\`\`\`{tab-set}\n\`\`\`{tab-item} A\nIt is ${inHtml}\n\`\`\`\n\`\`\`\``],
  ["markdown", `- a\n  - b\n\n    \`\`\`{tip}\n    It is ${inHtml}\n    \`\`\``],
  ["markdown", `> \`\`\`admonish info\r\n> It is ${inHtml}\r\n> \`\`\``],
  ["rest", inRest],
  ["rest", `\ufeff${inRest.replaceAll("\n", "\r\n")}`],
  ["rest", rest("n.txt /0", "\n.. |sold| replace:: ?\n")],
  ["rest", `.. note::\n\n${indent(inRest)}`],
  ["rest", `Example::\n\n   code\n\n${inRest}`],
  ["rest", `-  Example::\n\n      code\n\n${indent(inRest)}`],
  ["rest", `:Field: Example::\n\n      code\n\n${indent(inRest)}`],
  ["rest", `Term::\r\n${indent(inRest).replaceAll("\n", "\r\n")}`],
] as const)("in %s, the marker in %j is filled", ([format, text]) =>
  expectFilled(text, text.replace("?", "99"), format),
);

test.for([
  ["mdx", `<Tabs>\n  \`\`\`mdx\n  ${inMdx}\n  \`\`\`\n</Tabs>`],
  ["mdx", `Write \`${inMdx}\`. {/* receipts are kept */}`],
  ["markdown", `\`\`\`{code-block} md\n${inHtml}\n\`\`\``],
  ["markdown", `\`\`\`\`{note}\n\`${inHtml}\`\n\n\`\`\`md\n${inHtml}\n\`\`\`\n\`\`\`\``],
  ["markdown", `\`\`\`\`md\n\`\`\`{note}\n${inHtml}\n\`\`\`\n\`\`\`\``],
  ["rest", `Write::\n\n${indent(inRest)}`],
  ["rest", `.. code-block:: rst\n   :linenos:\n\n${indent(inRest)}`],
  ["rest", "Write ``.. receipts a/b n.txt``.\n\n.. receipts are kept\n\n.. _receipts:\n"],
] as const)("in %s, the example in %j is left alone", ([format, text]) =>
  expectFilled(text, text, format),
);

test.for([
  ["mdx", "{/* receipts a/b n.txt /0 */}12", "Add {/* /receipts */}"],
  ["mdx", inMdx.replace("*/}", "*/"), "malformed"],
  ["mdx", inMdx.replaceAll("*", "_"), "malformed"],
  ["mdx", inMdx.replaceAll("*", "\\*"), "malformed"],
  ["rest", ".. receipts a/b n.txt /0\n\n12\n", "not closed"],
  ["rest", inRest.replace("receipts", "receipts::"), "malformed"],
  ["rest", inRest.replace(".. /", "   .. /"), "equally indented"],
  ["rest", rest("n.txt /0", "\n\nOne.\n\nTwo.\n\n"), "several paragraphs"],
  ["rest", rest("n.txt", "\n\n.. code::\n\n   12\n\nProse.\n\n"), "several paragraphs"],
  ["rest", rest("n.txt /0", "\n.. |a| replace:: 1\n.. |b| replace:: 2\n"), "several paragraphs"],
] as const)("in %s, %j is an error: %s", async ([format, text, message]) => {
  const errors = [{ line: 1, message: expect.stringContaining(message) }];
  expect(await fill(text, format)).toEqual({ text, stale: [], errors });
});

test.for([
  ["signs.txt /0", escaped],
  ["t.csv", "\n\n| route | n |\n| --- | --- |\n| /&#123;id&#125; |  |\n\n"],
  ["code.txt", "\n\n```\n{a}\n\n.. /receipts\n```\n\n"],
] as const)("braces in %s are escaped, unless they are in code", async ([target, shown]) => {
  await expectFilled(`It is ${html(target)}`, `It is ${html(target, shown)}`, "markdown");
  await expectFilled(html(target), html(target, shown), "markdown");
  await expectFilled(mdx(target), mdx(target, shown), "mdx");
});

test.for([
  ["It is ", "signs.txt /0", "{{ id }} <5"],
  ["", "signs.txt /0", "{{ id }} &lt;5"],
  ["", "t.csv", "\n\n| route | n |\n| --- | --- |\n| /{id} |  |\n\n"],
] as const)(
  "after %j, unescaped braces of %s are current in Markdown, and stale in MDX",
  async ([before, target, shown]) => {
    expect((await fill(before + html(target, shown), "markdown")).stale).toEqual([]);
    expect((await fill(before + html(target, shown), "mdx")).stale).toHaveLength(1);
    expect((await fill(before + mdx(target, shown), "markdown")).stale).toHaveLength(1);
  },
);

test.for([
  ["colons.txt /0", "10&#58;100:3 a&#58;x:b 12:30:45+01:00 http://a/b:c:d --all"],
  ["colons.csv", "\n\n| n |\n| --- |\n| 1&#58;100:3 |\n\n"],
] as const)(
  "an emoji name in %s is escaped, but is current without that",
  async ([target, shown]) => {
    await expectFilled(`It is ${html(target)}`, `It is ${html(target, shown)}`, "markdown");
    const stored = `It is ${html(target, shown.replaceAll("&#58;", ":"))}`;
    await expectFilled(stored, stored, "markdown");
  },
);

test("a code block does not close the directive around it", async () => {
  const note = (text: string) => `\`\`\`{note}\n${text}\n\`\`\`\n`;
  const block = "\n\n~~~\n99\n~~~\n\n";
  await expectFilled(note(html("n.txt")), note(html("n.txt", block)), "markdown");
  const { errors } = await fill(note(html("fence.txt")), "markdown");
  expect(errors).toEqual([{ line: 2, message: expect.stringContaining("cannot be shown") }]);
});

test("an MDX comment within emphasis, or at the start of a line, gets no warning", () => {
  expect(findMarkerWarnings(`${inMdx} and **${inMdx}**`, { isMdx: true })).toEqual([]);
});

test.for([
  ["signs.txt /1", "\\ 1. \\*a\\* \\|b\\| c\\_ d_e:\\:"],
  ["code.txt", ".. code:: text\n\n   {a}\n\n   .. /receipts"],
  ["colons.txt /0", "10:100:3 a:x:b 12:30:45+01:00 http://a/b:c:d -\\-all"],
  ["empty.txt", undefined],
  ["heading.csv", ".. list-table::\n\n   * - n"],
  [
    "t.csv",
    ".. list-table::\n   :header-rows: 1\n\n   * - route\n     - n\n   * - \\ /{id}\n     - \\",
  ],
] as const)("in reStructuredText, %s is shown as %j", ([target, shown]) =>
  expectFilled(rest(target), rest(target, shown ? `\n\n${shown}\n\n` : "\n\n\n"), "rest"),
);

test.for([
  ["n.txt", ".. code-block:: console\n   :caption: Sold\n\n   99"],
  ["heading.csv", ".. list-table:: Sold\n   :widths: auto\n\n   * - n"],
] as const)("an update of %s keeps the directive and the options of %j", ([target, block]) => {
  const page = (text: string) => `.. note::\n\n${indent(rest(target, `\n\n${text}\n\n`))}`;
  return expectFilled(page(`${block}0`), page(block), "rest");
});
