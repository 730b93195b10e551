import { readFileSync } from "node:fs";
import { parseOutline } from "@receipts/formats/site/markdown-outline.ts";
import { inRoot } from "../common/paths.ts";

/** Returns the files of the pages in these directories of docs/, in the order of the documentation's index. */
export function listManualPages(directories: readonly string[]): readonly string[] {
  const { links } = parseOutline(readFileSync(inRoot("docs", "README.md"), "utf8"));
  const pages = [...new Set(links.map(({ url }) => url))];
  return directories.flatMap((directory) =>
    pages.filter((page) => page.startsWith(`${directory}/`)).map((page) => `docs/${page}`),
  );
}
