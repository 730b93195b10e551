import { expect, test } from "vitest";
import { assembleReadme } from "./readme.ts";

const code = "```sh\n# [a comment](b.md)\n```";
const pages = [
  {
    file: "docs/a.md",
    text: `# A\n\n## Options\n\n[B](b.md), [\`its\` options](b.md#options)\n\n${code}\n`,
  },
  {
    file: "docs/b.md",
    text: "# B\n\n## Options\n\n[mine](#options), [web](https://example.com/)\n",
  },
];

test("assembleReadme demotes headings, turns links between the pages into anchors and leaves code blocks unchanged", () => {
  expect(assembleReadme("tool", pages, undefined).split("\n\n")).toEqual([
    "# tool",
    "## A",
    "### Options",
    "[B](#b), [`its` options](#options-1)",
    code,
    "## B",
    "### Options",
    "[mine](#options-1), [web](https://example.com/)\n",
  ]);
});

test.each([
  ["https://git.example/r", "[**C**](https://git.example/r/blob/HEAD/other/c.md#top)"],
  [undefined, "**C**"],
])("with the repository %s, a link to a page outside the README becomes %s", (repository, link) => {
  const page = { file: "docs/a.md", text: "# A\n\n[**C**](../other/c.md#top)\n" };
  expect(assembleReadme("tool", [page], repository)).toBe(`# A\n\n${link}\n`);
});

test.each([
  ["[gone](#gone)", "docs/a.md: the link to #gone matches no heading."],
  [
    "![chart](chart.png)",
    "docs/a.md: a packaged page can refer to chart.png only with an inline link.",
  ],
])("assembleReadme throws on a page that contains %s", (text, message) => {
  expect(() => assembleReadme("tool", [{ file: "docs/a.md", text }], undefined)).toThrow(message);
});
