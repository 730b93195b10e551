import { globSync, readFileSync } from "node:fs";
import { parseOutline } from "@receipts/formats/site/markdown-outline.ts";
import { describe, expect, test } from "vitest";
import { receipts } from "../../engine/command-line.ts";
import { evenlyInShell } from "../../ledger/shell-commands.ts";
import type { Command } from "../../lib/command-line/command-table.ts";
import { formatFlag } from "../../lib/command-line/usage.ts";
import { getOriginalFile, getPagePath } from "../../site/docs/paths.ts";
import { findOriginalDigest, isTranslationCurrent } from "../../site/docs/translation-status.ts";
import { shellProgram } from "../../solver/shell-commands.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";
import { base, listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const files = new Set(listSiteFiles());
const readBuiltText = (name: string) => readSiteFile(name).toString();
const sources = globSync("docs/**/*.md").sort();
const translations = sources.filter((file) => file !== getOriginalFile(file));
const { origin } = new URL(process.env["RECEIPTS_SITE"] ?? "https://receipts.example");

function isCurrent(translation: string): boolean {
  const read = (file: string) => readFileSync(file, "utf8");
  return isTranslationCurrent(read(translation), read(getOriginalFile(translation)));
}

/** Returns the files of this site that a Markdown text links to. */
function listLinkedFiles(text: string): string[] {
  return [...text.matchAll(/\]\((https?:[^)#]*)/g)]
    .map(([, url = ""]) => url)
    .filter((url) => url.startsWith(`${origin}${base}`))
    .map((url) => url.slice(origin.length + base.length).replace(/\/$/, "/index.html"));
}

describe("the built documentation", () => {
  const paths = [...files].flatMap(
    (file) => /^en\/(docs\/.+|notes\/.+)\/index\.html$/.exec(file)?.[1] ?? [],
  );

  test("has a separate page for each file in docs/", () => {
    const ownPaths = sources.filter((file) => file === getOriginalFile(file)).map(getPagePath);
    expect(["docs", ...paths]).toEqual(expect.arrayContaining(ownPaths));
    expect(new Set(ownPaths).size).toBe(ownPaths.length);
  });

  test.each(["en", "ja"])("lists every page once in the %s sidebar", (language) => {
    const [sidebar = ""] =
      /<nav class="docs-sidebar".*?<\/nav>/s.exec(readBuiltText(`${language}/docs/index.html`)) ??
      [];
    const sidebarLinks = [...sidebar.matchAll(/href="([^"]*)"/g)].map(([, href]) => href);
    expect(sidebarLinks.sort()).toEqual(paths.map((path) => `${base}${language}/${path}/`).sort());
  });

  test("lists a Markdown version of every page in llms.txt, and their links resolve", () => {
    const markdownVersions = listLinkedFiles(readBuiltText("llms.txt"));
    expect(markdownVersions.toSorted()).toEqual(paths.map((path) => `en/${path}.md`).sort());
    const markdownFiles = [...files].filter((name) => /^(en|ja)\/(docs|notes)\b.*\.md$/.test(name));
    const linkedNames = new Set(
      markdownFiles.flatMap((markdownFile) => listLinkedFiles(readBuiltText(markdownFile))),
    );
    expect(linkedNames).toContain("ja/docs/install.md");
    expect([...linkedNames].filter((name) => !files.has(name))).toEqual([]);
  });

  test("marks exactly the untranslated Japanese pages as English", () => {
    const translated = translations.map(getPagePath);
    for (const path of ["docs", ...paths.filter((pagePath) => pagePath.startsWith("docs/"))]) {
      const html = readBuiltText(`ja/${path}/index.html`);
      const marks = ['class="untranslated"', '<article class="prose" lang="en"'];
      const expected = translated.includes(path) ? [] : marks;
      expect(
        marks.filter((mark) => html.includes(mark)),
        path,
      ).toEqual(expected);
    }
  });

  test.each(["race", "admit", "evenly", "receipts", "receipts/markdown"])(
    "the first install command on the page %s downloads only packages that the site publishes",
    (page) => {
      const blocks = parseCodeBlocks(readBuiltText(`en/docs/${page}.md`));
      const install = blocks.find(({ text }) => text.includes("npm install"));
      expect(install?.text).toMatch(/^curl .* && npm install .*\n$/);
      const urls = install?.text.match(/https?:\S+/g) ?? [];
      const names = urls.map((url) => new URL(url).pathname.slice(base.length));
      expect(names.filter((name) => !files.has(name))).toEqual([]);
    },
  );

  test.for([shellProgram, evenlyInShell, receipts])(
    "describes every command and option of $name",
    (program) => {
      const sections = readBuiltText(`en/docs/reference/${program.name}.md`).split("\n## ");
      const checkCommand = (
        { name, flags, commands }: Command<never>,
        parentName: string,
      ): void => {
        const section = sections.find((text) => text.startsWith(`${parentName} ${name}\n`));
        expect(section, name).toBeDefined();
        for (const [key, flag] of Object.entries(flags)) {
          expect(section).toContain(formatFlag(key, flag).replaceAll("|", "\\|"));
        }
        for (const subcommand of commands) checkCommand(subcommand, `${parentName} ${name}`);
      };
      expect(program.commands.length).toBeGreaterThan(5);
      for (const command of program.commands) checkCommand(command, program.name);
    },
  );

  test.each(["en", "ja"])("shows the name of every file that a %s manual creates", (language) => {
    const manuals = sources.filter((file) => translations.includes(file) === (language === "ja"));
    const named = manuals.flatMap((file) =>
      [...readFileSync(file, "utf8").matchAll(/^```.* file=(\S+)/gm)].map(([, name]) => ({
        file,
        name,
      })),
    );
    expect(named.length).toBeGreaterThan(0);
    for (const { file, name } of named) {
      const html = readBuiltText(`${language}/${getPagePath(file)}/index.html`);
      expect(html, file).toContain(`<figcaption>${name}</figcaption>`);
    }
  });

  test.for([
    ["yichus-race", "preemptions?", "racesummary"],
    ["yichus-postgres", "versionColumn?", "admitter"],
    ["evenly", "exactNames?", "writeresult"],
  ])("lists options and links types in the %s API reference", ([module, option, type]) => {
    const html = readBuiltText(`en/docs/reference/${module}-api/index.html`);
    expect(html).toMatch(new RegExp(`<td[^>]*><code>${option?.replace("?", "\\?")}</code>`));
    expect(html.match(/<pre.*?<\/pre>/gs)?.join("")).toContain(`href="#${type}"`);
  });

  test("describes every option in the API references", () => {
    const rows = [...files]
      .filter((name) => /^en\/docs\/reference\/.*-api\.md$/.test(name))
      .flatMap((name) => readBuiltText(name).match(/^\| `.*/gm) ?? []);
    expect(rows.length).toBeGreaterThan(100);
    expect(rows.filter((row) => /\|\s+\|$/.test(row))).toEqual([]);
  });

  test.for(["race/expect-no-race", "admit/services", "evenly/library"])(
    "links from the guide %s to its entry in the API reference",
    (page) => {
      expect(readBuiltText(`en/docs/${page}.md`)).toMatch(/\/docs\/reference\/[\w-]+-api\.md#\w/);
    },
  );

  test("links every published JSON Schema from a format reference", () => {
    const linkedNames = ["yichus", "evenly", "receipts"].flatMap((program) =>
      listLinkedFiles(readBuiltText(`en/docs/reference/${program}-formats.md`)),
    );
    expect(linkedNames.sort()).toEqual([...files].filter((name) => name.startsWith("schemas/")));
  });
});

test.each(translations)(
  "%s records its original's digest, and has a notice only if that changed",
  (file) => {
    expect(findOriginalDigest(readFileSync(file, "utf8"))).toBeDefined();
    const html = readBuiltText(`${file.split("/")[1]}/${getPagePath(file)}/index.html`);
    expect(html.includes('class="untranslated outdated"')).toBe(!isCurrent(file));
  },
);

test.each(translations.filter((file) => !file.endsWith("README.md") && isCurrent(file)))(
  "%s has the heading levels and code blocks of its original",
  (file) => {
    const readStructure = (name: string) => {
      const text = readFileSync(name, "utf8");
      const blocks = parseCodeBlocks(text).map(({ fence, text }) => ({ fence, text }));
      return [parseOutline(text).headings.map(({ depth }) => depth), blocks];
    };
    expect(readStructure(file)).toEqual(readStructure(getOriginalFile(file)));
  },
);

describe.each(globSync("content/{posts,notes}/*/*.mdx", { exclude: ["**/en/*"] }).sort())(
  "the translated article %s",
  (file) => {
    const [, collection, language, name = ""] = file.split("/");
    const translation = readFileSync(file, "utf8");
    const original = readFileSync(`content/${collection}/en/${name}`, "utf8");
    const isUpToDate = isTranslationCurrent(translation, original);

    test("records its original's digest, and has a notice only if that changed", () => {
      expect(findOriginalDigest(translation)).toBeDefined();
      const page = ["blog", "demos", "notes"]
        .map((section) => `${language}/${section}/${name.replace(".mdx", "")}/index.html`)
        .find((path) => files.has(path));
      expect(readBuiltText(page ?? file).includes('class="untranslated outdated"')).toBe(
        !isUpToDate,
      );
    });

    test("has the headings, components and values of its original, unless it is outdated", () => {
      // The order is ignored, because the values in a sentence can change places.
      const listParts = (text: string) =>
        text.match(/^#+ |<[A-Z]\w*|\b(?:run|at|file)="[^"]*"/gm)?.sort();
      if (isUpToDate) expect(listParts(translation)).toEqual(listParts(original));
    });
  },
);

test.each(["en", "ja"])("the install page in %s links to every package's archive", (language) => {
  const html = readBuiltText(`${language}/docs/install/index.html`);
  for (const name of ["yichus", "evenly", "receipts", "receipts-astro"])
    expect(html).toContain(`href="${base}programs/${name}.tgz"`);
});

describe("the documentation in a browser", () => {
  const site = setUpSite({ rendersFrames: false });
  const openFreshTab = createSharedTab(site);

  test("the copied install line downloads the package from the site that is open", async () => {
    const page = await openFreshTab();
    await page.goto(site.url("en/docs/race/"));
    await page.getByRole("button", { name: "Copy" }).first().press("Enter");
    await page.getByRole("status").getByText("Copied").waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    const [, url = ""] = /^curl -fL -O (\S+) && npm install [^\n]*\.tgz$/.exec(copied) ?? [];
    expect(url).toBe(site.url("programs/yichus.tgz"));
  });

  test("the copy button of a transcript copies the command without its output", async () => {
    const page = await openFreshTab();
    await page.goto(site.url("en/notes/how-admission-decides/"));
    const transcript = page.locator(".receipts-transcript:visible").first();
    await transcript.getByRole("button", { name: "Copy" }).press("Enter");
    await transcript.getByText("Copied").waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    expect(copied).toMatch(/^yichus /);
    expect(copied).toBe(await transcript.locator("kbd").textContent());
  });

  test("without scripts, both menus stay in view on a wide screen and collapse on a phone", async () => {
    const page = await openIsolatedTab(site, { javaScriptEnabled: false, reducedMotion: "reduce" });
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(site.url("en/docs/race/#next-steps"));
    const links = [
      page.locator(".docs-sidebar [aria-current]"),
      page.locator(".docs-contents a").first(),
    ];
    expect((await page.locator("h1").boundingBox())?.y).toBeLessThan(0);
    for (const link of links) {
      expect(await link.isVisible()).toBe(true);
      expect((await link.boundingBox())?.y).toBeGreaterThan(0);
    }
    await page.setViewportSize({ width: 390, height: 800 });
    for (const link of links) expect(await link.isVisible()).toBe(false);
    await page.getByText("Documentation menu").press("Enter");
    expect(await links[0]?.isVisible()).toBe(true);
  });
});
