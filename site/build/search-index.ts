import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { languages } from "@receipts/formats/site/languages.ts";
import { movedPages } from "@receipts/formats/site/moved-pages.ts";
import type { AstroIntegration } from "astro";
import { extractSections } from "./sections.ts";

/** Writes `<language>/search.json`: the sections of every built page, sorted by URL. */
export function searchIndex(): AstroIntegration {
  return {
    name: "search-index",
    hooks: {
      "astro:build:done": async ({ dir }) => {
        const directory = fileURLToPath(dir);
        for (const language of languages) {
          const languageDirectory = path.join(directory, language);
          const names = (await readdir(languageDirectory, { recursive: true }))
            .map((name) => name.split(path.sep).join("/"))
            .filter(
              (name) =>
                name.endsWith("index.html") &&
                !/^(search\/|runs\/index)/.test(name) &&
                !movedPages.has(path.posix.dirname(name)),
            )
            .sort();
          const pages = await Promise.all(
            names.map(async (name) => {
              const url = name.slice(0, -"index.html".length);
              const page = await readFile(path.join(languageDirectory, name), "utf8");
              return extractSections(isFileListing(url) ? truncateToFirstSection(page) : page, url);
            }),
          );
          await writeFile(
            path.join(languageDirectory, "search.json"),
            `${JSON.stringify(pages.flat())}\n`,
          );
        }
      },
    },
  };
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
