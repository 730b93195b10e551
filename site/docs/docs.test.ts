import { parseOutline } from "@receipts/formats/site/markdown-outline.ts";
import { expect, test } from "vitest";
import { conceptToMarkdown } from "./concept-to-markdown.ts";
import { addDownloadCommands, getEditUrl, rewriteLinks } from "./links.ts";
import { addOriginalAnchors, listIds } from "./original-anchors.ts";
import { parseFlowchart } from "./parse-flowchart.ts";
import { getPagePath } from "./paths.ts";
import { renderMarkdown } from "./render.ts";
import { addUnlistedPages, buildSidebar } from "./sidebar.ts";
import { isTranslationCurrent } from "./translation-status.ts";

test.each([
  ["docs/README.md", "docs"],
  ["docs/race/quick-start.md", "docs/race"],
  ["docs/ja/race/quick-start.md", "docs/race"],
  ["docs/bosatsu/README.md", "docs/bosatsu"],
  ["docs/race/sql-files.md", "docs/race/sql-files"],
  ["content/notes/ja/language.mdx", "notes/language"],
  ["LICENSE", "docs/license"],
  ["content/posts/ja/why-the-watermark.mdx", "blog/why-the-watermark"],
  ["site/README.md", undefined],
])("the file %s maps to the page path %s", (file, path) => {
  expect(getPagePath(file)).toBe(path);
});

test("a bold line of the docs index groups the pages below it, up to the next bold line or section", () => {
  const text = [
    "## A\n\n**Guides**\n\n- [a](a.md): **new**\n- [b](b.md)\n\n**Reference**\n\n- [c](c.md)",
    "## B\n\n- [d](d.md)",
  ].join("\n\n");
  const entries = buildSidebar({ file: "docs/README.md", text }).flatMap((it) => it.entries);
  expect(entries.map(({ group }) => group)).toEqual(["Guides", "Guides", "Reference", undefined]);
});

test("a page missing from the docs index is added to the section of its directory, or else to the last section", () => {
  const text = [
    "# Docs\n\nSee [B](a/b.md).",
    "## A\n\n- [`One`](a/one.md): continued\n  on this line.",
    "## Reference\n\n<!-- also docs/made -->\n\n- [Terms](terms.md)",
    "## Last\n\n- [License](../LICENSE)\n",
  ].join("\n\n");
  const index = { file: "docs/README.md", text };
  const pages = ["a/one", "a/b", "made/c", "new/d"].map((it) => ({
    file: `docs/${it}.md`,
    title: it,
  }));
  const completed = addUnlistedPages(index, pages);
  expect(completed).toContain("on this line.\n- [a/b](a/b.md)\n");
  expect(
    buildSidebar({ ...index, text: completed }).map(({ title, entries }) => [
      title,
      ...entries.map(({ label, path }) => `${label} ${path}`),
    ]),
  ).toEqual([
    ["A", "One docs/a/one", "a/b docs/a/b"],
    ["Reference", "Terms docs/terms", "made/c docs/made/c"],
    ["Last", "License docs/license", "new/d docs/new/d"],
  ]);
});

test.each([
  ["[a](../install.md#node)", "https://git.example/r.git", "[a](/docs/install/#node)"],
  [
    "[a](../../src/a.ts)",
    "https://git.example/r.git",
    "[a](https://git.example/r/blob/HEAD/src/a.ts)",
  ],
  ["[`a`](../../src/a.ts)", undefined, "`a`"],
  ["[a](../../bench/results/published.json)", undefined, "[a](/bench/)"],
  ["[a](../../race/a.ts#name)", undefined, "[a](/docs/reference/yichus-race-api/#name)"],
  ["[a](../../solver/index.ts#name)", undefined, "[a](/docs/reference/yichus-api/#name)"],
  ["[a](../../solver/index.ts#L3)", undefined, "a"],
  ["[a](/schemas/a-1.json)", undefined, "[a](/files/schemas/a-1.json)"],
  ["[a](#b) [c](https://example.com/) `[d](e.md)`", undefined, undefined],
])(
  "the link in %s is rewritten for the site when the repository is %s",
  (text, repository, expected) => {
    const source = { file: "docs/race/a.md", text, links: parseOutline(text).links };
    const page = (path: string) => `/${path}/`;
    const published = (file: string) => `/files/${file}`;
    expect(rewriteLinks(source, { page, published, repository })).toBe(expected ?? text);
  },
);

test("an npm install line is prefixed with a download of exactly the published archives that it names", () => {
  const programs = ["a-1.tgz", "a-b-1.tgz"].map((name) => `https://x.example/programs/${name}`);
  const lines = ["npm install -D ./a-b-1.tgz pg", "npm install ./build/a-1.tgz"];
  expect(addDownloadCommands(lines.join("\n"), programs).split("\n")).toEqual([
    `curl -fL -O ${programs[1]} && ${lines[0]}`,
    lines[1],
  ]);
});

test("the line that installs the VS Code extension is prefixed with its download", () => {
  const [line, url] = [
    "code --install-extension ./a-1.vsix",
    "https://x.example/programs/a-1.vsix",
  ];
  expect(addDownloadCommands(line, [url])).toBe(`curl -fL -O ${url} && ${line}`);
});

test.each([
  ["refs/heads/main", "edit/main"],
  ["refs/pull/1/merge", "blob/HEAD"],
  [undefined, "blob/HEAD"],
])("the edit link in a build of the Git ref %s points to %s", (gitRef, view) => {
  expect(getEditUrl("https://git.example/r/", "docs/a.md", gitRef)).toBe(
    `https://git.example/r/${view}/docs/a.md`,
  );
});

test("rendering Markdown drops the title and HTML comments, and leaves digits and double hyphens unchanged", async () => {
  const page = await renderMarkdown(
    "# T\n\n<!-- x -->\n\nPass --all to `a` 2.5 times. More.\n\n## B\n",
  );
  expect(page).toEqual({
    html: '<p>Pass --all to <code>a</code> 2.5 times. More.</p>\n<h2 id="b">B</h2>',
    headings: [{ depth: 2, slug: "b", text: "B" }],
    description: "Pass --all to a 2.5 times.",
  });
});

test.for([
  ["three columns and a sentence", "a | b | A sentence that needs several lines.", true],
  ["three short columns", "a | b | c", false],
  ["two columns", "a | A sentence that needs several lines.", false],
] as const)("a table with %s (%s) is stacked on a phone: %s", async ([, row, isStacked]) => {
  const lines = [row.replaceAll(/[^|]+/g, " H "), row.replaceAll(/[^|]+/g, " --- "), row];
  const { html } = await renderMarkdown(lines.map((line) => `|${line}|`).join("\n"));
  expect(/<table class="stacked">.*<td data-column="H">/s.test(html)).toBe(isStacked);
});

test.for([
  ["the same headings", "## 一\n\n## 二", "one 一 two 二"],
  ["its own copy of an anchor", "## One\n\n## 二", "one two 二"],
  ["other headings", "## 一", "one two 一"],
] as const)("a translation with %s gets each English anchor once", async ([, body, ids]) => {
  const original = parseOutline("# T\n\n## One\n\n## Two");
  const html = addOriginalAnchors(await renderMarkdown(`# 題\n\n${body}`), original);
  expect(listIds(html).join(" ")).toBe(ids);
});

test("flags are marked as unbreakable in inline code and shell blocks, but not in output", async () => {
  const { html } = await renderMarkdown(
    "`a-b [--dry-run=1] -h`\n\n```text\n--all\n```\n\n```sh\na --yes\n```",
  );
  const flags = [...html.matchAll(/<span class="flag">(.*?)</g)].map(([, flag]) => flag);
  expect(flags).toEqual(["--dry-run", "-h", "--yes"]);
});

test("only a code block that is marked as output is wrapped in an output container", async () => {
  const { html } = await renderMarkdown("# T\n\n```text\na\n```\n\n```text output\nb\n```\n");
  expect(html).toMatch(/^<pre.*>a<.*<\/pre>\n<div class="output"><pre.*>b<.*<\/pre><\/div>$/);
});

test.for(["js file=src/a.mjs", "diff file=src/a.mjs"])(
  "the code block `%s` shows its file name outside the code, also in a list",
  async (fence) => {
    const lines = [`\`\`\`${fence}`, "+b", "```"];
    for (const markdown of [lines.join("\n"), `- ${lines.join("\n  ")}`]) {
      const { html } = await renderMarkdown(markdown);
      expect(html).toMatch(/<figure class="named-code"><figcaption>src\/a.mjs<\/figcaption><pre/);
    }
  },
);

test.for([
  ["WARNING", "en", "warning", "Warning"],
  ["NOTE", "en", "note", "Note"],
  ["WARNING", "ja", "warning", "警告"],
] as const)(
  "a [!%s] quote in %s is a callout with a label",
  async ([marker, language, kind, label]) => {
    for (const gap of ["", ">\n"]) {
      const { html } = await renderMarkdown(`> [!${marker}]\n${gap}> \`a\` fails.`, language);
      expect(html).toBe(
        `<div class="callout ${kind}" role="note"><p class="callout-label">${label}</p><p><code>a</code> fails.</p></div>`,
      );
    }
  },
);

test("an ordinary quote stays a quote, and a marker that is unknown or shares its line is rejected", async () => {
  expect((await renderMarkdown("> [a] b")).html).toContain("<blockquote>");
  for (const quote of ["> [!TIP]\n> a", "> [!WARNING] a", "> [!WARNING] `a`"])
    await expect(renderMarkdown(quote)).rejects.toThrow("on a line of its own");
});

test("the names in a code block's `links` become links, and its text is unchanged", async () => {
  const code = "function f(a: Pool, b: PoolSize): Result<Pool>;";
  const { html } = await renderMarkdown(
    `\`\`\`ts links=Pool#pool,Result#result-1\n${code}\n\`\`\``,
  );
  const links = [
    ...html.replaceAll(/<\/?span[^>]*>/g, "").matchAll(/<a [^>]*href="(.*?)".*?>(.*?)</g),
  ];
  expect(links.map(([, href, text]) => `${text}${href}`)).toEqual([
    "Pool#pool",
    "Result#result-1",
    "Pool#pool",
  ]);
  expect(html.replaceAll(/<[^>]*>/g, "").replace("&#x3C;", "<")).toBe(code);
});

test.for([
  ["begins with a section", "## A\n\nA detail.", ""],
  ["has a tag in code", "A `<b>` tag.", "A <b> tag."],
  ["introduces a code block", "Run this:", "Run this."],
] as const)("a page that %s gets no misleading description", async ([, body, description]) => {
  expect((await renderMarkdown(`# T\n\n${body}`)).description).toBe(description);
});

test("converting a concept page to Markdown replaces components outside code blocks, and throws for an unknown component", () => {
  const resolvers = {
    excerpt: (...args: readonly string[]) => args.join(" "),
    figure: (...args: readonly unknown[]) => args.join(" "),
    renderingLink: "Rendered",
    runLink: (run: string) => `Run ${run}`,
    resolve: (url: string) => `https://x.example/${url.slice(3)}`,
  };
  const code = '```mdx\n<Receipt run="a" />\n```';
  const mdx = ["[b](../b/)", '<Receipt run="a" />', `<Fold title="f">\n\n${code}\n\n</Fold>`];
  expect(
    conceptToMarkdown([...mdx, '<Excerpt file="c.ts" from="d" to="e" />'].join("\n\n"), resolvers),
  ).toBe(["[b](https://x.example/b/)", "Run a", code, "```ts\nc.ts d e\n```"].join("\n\n"));
  expect(conceptToMarkdown('Of <Figure run="a" at="/b" kind="count" />, all.', resolvers)).toBe(
    "Of a /b true, all.",
  );
  expect(conceptToMarkdown(code.replace("mdx", "mdx example"), resolvers)).toBe(
    `${code}\n\nRendered`,
  );
  const notebook = "It is `{psql} 6 * 7`.\n\n```{psql}\n--| error: true\nselect;\n```";
  expect(conceptToMarkdown(notebook, { ...resolvers, inlineValues: ["42"] })).toBe(
    "It is 42.\n\n```psql\nselect;\n```\n\nRendered",
  );
  expect(() => conceptToMarkdown("<Chart of={1} />", resolvers)).toThrow("has no Markdown form");
});

test("a diff's added and removed lines are marked, and those of other blocks are not", async () => {
  const { html } = await renderMarkdown("```diff file=a\n-a\n b\n+c\n```\n\n```text\n-d\n```\n");
  const classes = [...html.matchAll(/class="line ?(\w*)"/g)].map(([, name]) => name);
  expect(classes).toEqual(["removed", "", "added", ""]);
});

test("the padding before a trace's second column is marked, and the text is unchanged", async () => {
  const pad = (text: string) => text.padEnd(30);
  const trace = [`${pad("   ───")}───`, `1  ${"a long statement ".repeat(3)}`, `${pad("2")}commit`];
  const { html } = await renderMarkdown(`\`\`\`text output\n${trace.join("\n")}\n\`\`\`\n`);
  const marked = [...html.matchAll(/"first-column">([^<]*)/g)].map(([, text]) => text);
  expect(marked).toEqual([pad("   ───"), pad("2")]);
  expect(html.replaceAll(/<[^>]*>/g, "")).toBe(trace.join("\n"));
});

test("a Mermaid flowchart is drawn with each of its boxes and arrows", async () => {
  const chart = 'flowchart TD\n  a["A<br>first"] & b -. "x/ y" .-> c\n  c --> d';
  const { html } = await renderMarkdown(`\`\`\`mermaid\n${chart}\n\`\`\`\n`);
  expect(html).toContain('aria-label="A → c; b → c; c → d"');
  const texts = [...html.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text);
  expect(texts).toEqual(["x/ y", "x/ y", "A", "first", "b", "c", "d"]);
  expect(html.match(/<polyline class="dotted"/g)).toHaveLength(2);
});

test.for(["sequenceDiagram", "flowchart TD\na ==> b", "flowchart TD\na --> b --> c"])(
  "the unsupported Mermaid source %j is rejected",
  (source) => {
    expect(() => parseFlowchart(source)).toThrow("cannot be drawn");
  },
);

const digestOfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

test.for([
  [
    "is current for the text whose digest it records",
    `<!-- original sha256: ${digestOfAbc} -->`,
    "abc",
    true,
  ],
  ["is outdated for another text", `<!-- original sha256: ${digestOfAbc} -->`, "abd", false],
  ["in MDX is current too", `{/* original sha256: ${digestOfAbc} */}`, "abc", true],
  ["is outdated if it records no digest", "", "abc", false],
] as const)("a translation %s", ([, lastLine, original, isCurrent]) => {
  expect(isTranslationCurrent(`# T\n\n${lastLine}\n`, original)).toBe(isCurrent);
});
