import { posix } from "node:path";
import {
  applyEdits,
  parseOutline,
  resolveLinkTarget,
} from "@receipts/formats/site/markdown-outline.ts";
import { getOriginalFile, getPagePath } from "./paths.ts";

type IndexFile = { readonly file: string; readonly text: string };

type SidebarEntry = {
  readonly label: string;
  /** The page's path without the language. */
  readonly path: string;
  /** The nearest bold line above the entry in its section, such as "Guides". */
  readonly group: string | undefined;
};

export type SidebarSection = { readonly title: string; readonly entries: readonly SidebarEntry[] };

/** A list item of the index that begins with a link to a page. */
type IndexItem = SidebarEntry & { readonly file: string; readonly end: number };

type IndexSection = {
  readonly title: string;
  readonly items: readonly IndexItem[];
  /** The directories that contain the section's pages, plus any that it names with `<!-- also docs/DIRECTORY -->`. */
  readonly directories: readonly string[];
};

/** Returns the sidebar: each `##` heading of the index with the pages that are listed below it. */
export function buildSidebar(index: IndexFile): readonly SidebarSection[] {
  return parseSections(index).map(({ title, items }) => ({
    title,
    entries: items.map(({ label, path, group }) => ({ label, path, group })),
  }));
}

/**
 * Adds a list item to the index for each page that the index omits, so that no page is unreachable. A page goes into
 * the last section that has a page from the same directory. If there is no such section, it goes into the final
 * section.
 */
export function addUnlistedPages(
  index: IndexFile,
  pages: readonly { readonly file: string; readonly title: string }[],
): string {
  const sections = parseSections(index);
  const listedPaths = new Set([index, ...sections.flatMap(({ items }) => items)].map(getPath));
  const unlistedPages = pages.filter((page) => !listedPaths.has(getPath(page)));
  const findSection = ({ file }: { readonly file: string }) =>
    sections.findLast(({ directories }) => directories.includes(getDirectory(file))) ??
    sections.at(-1);
  const edits = [...Map.groupBy(unlistedPages, findSection)].map(([section, sectionPages]) => {
    const end = section?.items.at(-1)?.end ?? index.text.length;
    const lines = sectionPages.map(
      ({ file, title }) => `\n- [${title}](${posix.relative(posix.dirname(index.file), file)})`,
    );
    return { start: end, end, text: lines.join("") };
  });
  return applyEdits(index.text, edits);
}

function parseSections({ file, text }: IndexFile): readonly IndexSection[] {
  const { headings, links } = parseOutline(text);
  const items = links.flatMap(({ url, label, start }): readonly IndexItem[] => {
    const target = resolveLinkTarget(file, url)?.file ?? "";
    const path = getPagePath(target);
    if (path === undefined || text.slice(start - 3, start) !== "\n- ") return [];
    // An item continues on indented lines.
    const end = start + text.slice(start).search(/\n(?! +\S)|$/);
    const group = findLastGroup(text.slice(0, start));
    return [{ label: label.replaceAll("`", ""), path, group, file: target, end }];
  });
  const sectionHeadings = headings.filter(({ depth }) => depth === 2);
  return sectionHeadings.flatMap(({ text: title, start }, index) => {
    const end = sectionHeadings[index + 1]?.start ?? text.length;
    const sectionItems = items.filter((item) => item.end > start && item.end <= end);
    const directives = [...text.slice(start, end).matchAll(/<!-- also (\S+) -->/g)];
    const directories = [
      ...sectionItems.map((item) => getDirectory(item.file)),
      ...directives.map(([, directory = ""]) => directory),
    ];
    return sectionItems.length === 0 ? [] : [{ title, items: sectionItems, directories }];
  });
}

function findLastGroup(text: string): string | undefined {
  const section = text.split(/^## /m).at(-1) ?? "";
  return [...section.matchAll(/^\*\*(.+)\*\*$/gm)].at(-1)?.[1];
}

function getPath({ file }: { readonly file: string }): string | undefined {
  return getPagePath(file);
}

function getDirectory(file: string): string {
  return posix.dirname(getOriginalFile(file));
}
