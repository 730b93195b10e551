import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { chooseLayout } from "./layout.ts";

const blogPage = "<BaseHead title={TITLE} description={TEXT} /><Header /><Footer />";

test.each([
  { site: "Starlight", name: "@astrojs/starlight", expected: "starlight.astro" },
  { site: "the blog template", expected: "blog.astro" },
  {
    site: "a blog whose header needs a prop",
    page: blogPage.replace("<Header", "<Header menu={menu}"),
    expected: "plain.astro",
  },
  {
    site: "a blog whose footer has moved",
    components: ["BaseHead", "Header"],
    expected: "plain.astro",
  },
  {
    site: "Starlight with the layout option",
    name: "@astrojs/starlight",
    option: "./pages/index.astro",
    expected: "index.astro",
  },
])("chooseLayout picks $expected for $site", (site) => {
  const {
    name = "@astrojs/mdx",
    page = blogPage,
    components = ["BaseHead", "Header", "Footer"],
  } = site;
  const root = pathToFileURL(`${mkdtempSync(path.join(tmpdir(), "layout-"))}/`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const directory of ["pages", "components"]) mkdirSync(new URL(directory, root));
  for (const component of components)
    writeFileSync(new URL(`components/${component}.astro`, root), "");
  writeFileSync(new URL("pages/index.astro", root), page);
  const config = { root, srcDir: root, integrations: [{ name, hooks: {} }] };
  expect(path.basename(chooseLayout(site.option, config, root).file)).toBe(site.expected);
});
