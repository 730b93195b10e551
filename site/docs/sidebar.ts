import { posix } from "node:path";
import { applyEdits, linkTarget, outlineOf } from "@receipts/formats/site/markdown-outline.ts";
import { originalOf, pathOfFile } from "./paths.ts";

type Index = { readonly file: string; readonly text: string };

type SidebarEntry = {
  readonly label: string;
  /** The page's path without the language. */
  readonly path: string;
};

export type SidebarSection = { readonly title: string; readonly entries: readonly SidebarEntry[] };

/** A list item of the index that begins with a link to a page. */
type Item = SidebarEntry & { readonly file: string; readonly end: number };

type IndexSection = {
  readonly title: string;
  readonly items: readonly Item[];
  /** The directories of its pages, and those that it names as `<!-- also docs/DIRECTORY -->`. */
  readonly directories: readonly string[];
};

/** Returns the sidebar: each `##` heading of the index with the pages that are listed below it. */
export function sidebarOf(index: Index): readonly SidebarSection[] {
  return sectionsOf(index).map(({ title, items }) => ({
    title,
    entries: items.map(({ label, path }) => ({ label, path })),
  }));
}

/**
 * Returns the index with a list item for each page that it lacks, so that no page is unreachable. A page joins the
 * last section that has a page of the same directory, or else the last section.
 */
export function withUnlistedPages(
  index: Index,
  pages: readonly { readonly file: string; readonly title: string }[],
): string {
  const sections = sectionsOf(index);
  const listed = new Set([index, ...sections.flatMap(({ items }) => items)].map(pathOf));
  const unlisted = pages.filter((page) => !listed.has(pathOf(page)));
  const sectionOf = ({ file }: { readonly file: string }) =>
    sections.findLast(({ directories }) => directories.includes(directoryOf(file))) ??
    sections.at(-1);
  const edits = [...Map.groupBy(unlisted, sectionOf)].map(([section, its]) => {
    const end = section?.items.at(-1)?.end ?? index.text.length;
    const lines = its.map(
      ({ file, title }) => `\n- [${title}](${posix.relative(posix.dirname(index.file), file)})`,
    );
    return { start: end, end, text: lines.join("") };
  });
  return applyEdits(index.text, edits);
}

function sectionsOf({ file, text }: Index): readonly IndexSection[] {
  const { headings, links } = outlineOf(text);
  const items = links.flatMap(({ url, label, start }): readonly Item[] => {
    const target = linkTarget(file, url)?.file ?? "";
    const path = pathOfFile(target);
    if (path === undefined || text.slice(start - 3, start) !== "\n- ") return [];
    // An item continues on indented lines.
    const end = start + text.slice(start).search(/\n(?! +\S)|$/);
    return [{ label: label.replaceAll("`", ""), path, file: target, end }];
  });
  const chapters = headings.filter(({ depth }) => depth === 2);
  return chapters.flatMap(({ text: title, start }, at) => {
    const end = chapters[at + 1]?.start ?? text.length;
    const own = items.filter((item) => item.end > start && item.end <= end);
    const named = [...text.slice(start, end).matchAll(/<!-- also (\S+) -->/g)];
    const directories = [
      ...own.map((item) => directoryOf(item.file)),
      ...named.map(([, directory = ""]) => directory),
    ];
    return own.length === 0 ? [] : [{ title, items: own, directories }];
  });
}

function pathOf({ file }: { readonly file: string }): string | undefined {
  return pathOfFile(file);
}

function directoryOf(file: string): string {
  return posix.dirname(originalOf(file));
}
