import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { defaultLanguage, languages } from "@receipts/formats/site/languages.ts";
import type { AstroIntegration } from "astro";
import type { SearchSection } from "../search/search.ts";
import { extractSections } from "./sections.ts";

/** Writes `<language>/search.json`: the sections of every built page, sorted by URL. */
export function searchIndex(): AstroIntegration {
  return {
    name: "search-index",
    hooks: {
      "astro:build:done": async ({ dir }) => {
        const directory = fileURLToPath(dir);
        const originals = await readSections(path.join(directory, defaultLanguage));
        for (const language of languages) {
          const languageDirectory = path.join(directory, language);
          const sections =
            language === defaultLanguage
              ? originals
              : addOriginalTitles(await readSections(languageDirectory), originals);
          await writeFile(
            path.join(languageDirectory, "search.json"),
            `${JSON.stringify(sections)}\n`,
          );
        }
      },
    },
  };
}

async function readSections(languageDirectory: string): Promise<readonly SearchSection[]> {
  const names = (await readdir(languageDirectory, { recursive: true }))
    .map((name) => name.split(path.sep).join("/"))
    .filter((name) => name.endsWith("index.html") && !/^(search\/|runs\/index)/.test(name))
    .sort();
  const pages = await Promise.all(
    names.map(async (name) => {
      const url = name.slice(0, -"index.html".length);
      const page = await readFile(path.join(languageDirectory, name), "utf8");
      return extractSections(isFileListing(url) ? truncateToFirstSection(page) : page, url);
    }),
  );
  return pages.flat();
}

/** Adds the English title to the first section of each translated page, because readers also search for English terms. */
function addOriginalTitles(
  sections: readonly SearchSection[],
  originals: readonly SearchSection[],
): readonly SearchSection[] {
  const titles = new Map(originals.map(({ address, title }) => [address, title]));
  return sections.map((section) => {
    const originalTitle = section.heading === "" ? titles.get(section.address) : undefined;
    return originalTitle === section.title ? section : { ...section, originalTitle };
  });
}

/** Truncates a page before its first `h2` section or code block, so that the files that it lists are not parsed. */
function truncateToFirstSection(page: string): string {
  const end = page.search(/<h2 id=|<pre\b/);
  return end === -1 ? page : page.slice(0, end);
}

/** Checks whether a page lists file contents or run IDs. Search indexes only the first section of such a page. */
function isFileListing(url: string): boolean {
  return /^(runs|sources|build-record)\//.test(url);
}
