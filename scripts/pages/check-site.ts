import { readFileSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { languages } from "@receipts/formats/site/languages.ts";
import { isRedirect } from "@receipts/formats/site/redirect.ts";
import { markAttribute } from "receipts/results/marks.ts";
import {
  type BuiltPage,
  listBuiltFiles,
  readBuiltPages,
} from "../../integrations/astro/integration/built-pages.ts";
import { type BuiltSite, resolveLink } from "../../integrations/astro/integration/dead-links.ts";
import { listMarkedRuns } from "../../integrations/astro/integration/finish-pages.ts";

/** A problem in a built site: the file that contains it, and a message. */
export type SiteProblem = { readonly file: string; readonly message: string };

type Site = BuiltSite & {
  readonly directory: string;
  readonly pages: ReadonlyMap<string, BuiltPage>;
};

const languagePattern = `(?:${languages.join("|")})`;
const runPagePattern = new RegExp(`^${languagePattern}/runs/(.+)/index\\.html$`);
const resultsPagePattern = new RegExp(`^${languagePattern}/(?:blog|demos)/[^/]+/index\\.html$`);

/**
 * Returns the problems of a built site, sorted by file: broken links, anchors and assets, duplicate ids, files loaded
 * from other origins, and runs and pages that do not refer to each other. It reads only the directory, so a stale file
 * is checked like any other.
 */
export function checkSite(
  directory: string,
  base: string,
  runs: readonly Pick<Run, "id" | "pages">[],
): readonly SiteProblem[] {
  const files = new Set(listBuiltFiles(directory));
  const builtPages = readBuiltPages(directory, base).map((page) => [page.name, page] as const);
  const site = { directory, base, files, pages: new Map(builtPages) };
  return [
    ...builtPages.flatMap(([file, page]) => [
      ...checkReferences(site, file, page),
      ...findDuplicateIds(file, page),
    ]),
    ...checkAssets(site),
    ...checkRunPages(site, runs),
  ].sort((left, right) => compare(left.file, right.file));
}

/** Returns the IDs of the runs that an article, a manual or another page of text shows. */
export function listShownRuns(directory: string, base: string): ReadonlySet<string> {
  const textPage = new RegExp(
    `^${base}${languagePattern}/(?:blog|demos|notes|docs|library|bench)/`,
  );
  const pages = readBuiltPages(directory, base).filter(({ url }) => textPage.test(url));
  return new Set(
    pages.flatMap((page) => [...findLinkedRuns(base, page), ...listMarkedRuns(page.html)]),
  );
}

function checkReferences(site: Site, file: string, page: BuiltPage): readonly SiteProblem[] {
  const ids = new Set(page.ids);
  const problems = [...new Set(page.references)].flatMap((reference) => {
    // Most references are line numbers that link to their own line.
    if (/^#[\w.-]+$/.test(reference) && ids.has(reference.slice(1))) return [];
    const problem = checkReference(site, page, reference);
    return problem === undefined ? [] : [`links to ${reference}: ${problem}`];
  });
  return [...problems, ...findCrossOriginLoads(page)].map((message) => ({ file, message }));
}

function checkReference(site: Site, page: BuiltPage, reference: string): string | undefined {
  const link = resolveLink(site, page.url, reference);
  if (link.kind === "other site") return undefined;
  if (link.kind === "invalid") return "invalid URL";
  if (!("name" in link)) return `the target is outside the base path ${site.base}`;
  const { name, hash } = link;
  if (link.kind === "dead") return `${name} does not exist`;
  const target = site.pages.get(name);
  // A widget reads the fragment of a share link, such as `#w1:n=24`.
  if (hash === "" || /^#[a-z]\d+:/.test(hash) || target === undefined) return undefined;
  const id = decodeURIComponent(hash.slice(1));
  return target.ids.includes(id) ? undefined : `no element of ${name} has the id ${id}`;
}

function findCrossOriginLoads({ html }: BuiltPage): readonly string[] {
  return [
    ...html.matchAll(/<(?:script|img|iframe|source|video|audio)\b[^>]*\ssrc="(https?:[^"]*)"/g),
    ...html.matchAll(
      /<link\b[^>]*rel="(?:stylesheet|preload|modulepreload|icon)"[^>]*href="(https?:[^"]*)"/g,
    ),
  ].map((match) => `loads ${match[1]} from another origin`);
}

function findDuplicateIds(file: string, { ids }: BuiltPage): readonly SiteProblem[] {
  const seenIds = new Set<string>();
  const duplicates = new Set(ids.filter((id) => seenIds.size === seenIds.add(id).size));
  return [...duplicates].map((id) => ({
    file,
    message: `has the id ${id} on more than one element`,
  }));
}

/** Finds missing files that style sheets and scripts load. */
function checkAssets({ directory, base, files }: Site): readonly SiteProblem[] {
  return [...files]
    .filter((file) => /\.(css|js)$/.test(file))
    .flatMap((file) => {
      const text = readFileSync(path.join(directory, file), "utf8");
      const references = file.endsWith(".css")
        ? findCssReferences(text)
        : findScriptReferences(text);
      return [...new Set(references)]
        .map((reference) => [reference, resolveAsset(file, base, reference)] as const)
        .filter(([, name]) => !files.has(name))
        .map(([reference, name]) => ({
          file,
          message: `loads ${reference}: ${name} does not exist`,
        }));
    });
}

function findCssReferences(text: string): readonly string[] {
  return [...text.matchAll(/url\(\s*["']?([^"')]+)["']?\s*\)/g)]
    .map((match) => match[1] ?? "")
    .filter((reference) => !/^(data:|#)/.test(reference));
}

/**
 * Returns the paths that a script references. Only paths in the form that the bundler emits are matched, because a
 * script may contain other text that looks like a path.
 */
function findScriptReferences(text: string): readonly string[] {
  const quoted = /["'`]((?:\.{1,2}\/|\/)?(?:[\w-]+\/)*_astro\/[\w.@-]+|\.\/[\w.@-]+\.js)["'`]/g;
  return [...text.matchAll(quoted)].map((match) => match[1] ?? "");
}

function resolveAsset(file: string, base: string, reference: string): string {
  const pathname = reference.replace(/[?#].*$/, "");
  if (pathname.startsWith(base)) return pathname.slice(base.length);
  if (pathname.startsWith(".") || !pathname.includes("/")) {
    return path.posix.join(path.posix.dirname(file), pathname);
  }
  return pathname.startsWith("/") ? `..${pathname}` : pathname;
}

type RunPages = Pick<Run, "id" | "pages">;
/** The runs that each file of the site links to. */
type RunIdsByFile = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Checks the links between pages and runs (the commands in the manifest):
 * - Each run has its own page, and another page links to it.
 * - Each page that a run's manifest entry lists links to it.
 * - Each post and demo links to a run, or has a marked value.
 * - No page remains for a run that was removed.
 */
function checkRunPages({ base, pages }: Site, runs: readonly RunPages[]): readonly SiteProblem[] {
  const runIdsByFile = new Map(
    [...pages].map(([file, page]) => [file, findLinkedRuns(base, page)] as const),
  );
  const ids = new Set(runs.map(({ id }) => id));
  return [
    ...languages.flatMap((language) =>
      runs.flatMap((run) => [
        ...checkRunIsShown(runIdsByFile, language, run),
        ...checkListedPages(runIdsByFile, language, run),
      ]),
    ),
    ...[...runIdsByFile].flatMap(([file, linkedRuns]) => {
      const html = pages.get(file)?.html ?? "";
      const needsNoLink = isRedirect(html) || html.includes(` ${markAttribute}=`);
      return checkPageHasRun(file, needsNoLink || linkedRuns.size > 0, ids);
    }),
  ];
}

function checkRunIsShown(
  runIdsByFile: RunIdsByFile,
  language: string,
  { id }: RunPages,
): readonly SiteProblem[] {
  const runPage = `${language}/runs/${id}/index.html`;
  if (!runIdsByFile.has(runPage))
    return [{ file: runPage, message: "is missing: every run needs its own page" }];
  const isShown = [...runIdsByFile].some(
    ([file, ids]) => file !== runPage && file.startsWith(`${language}/`) && ids.has(id),
  );
  return isShown
    ? []
    : [{ file: runPage, message: "is the page of a run that no other page shows" }];
}

function checkListedPages(
  runIdsByFile: RunIdsByFile,
  language: string,
  run: RunPages,
): readonly SiteProblem[] {
  return run.pages.flatMap((page) => {
    const file = `${language}/${page}/index.html`;
    const ids = runIdsByFile.get(file);
    // The page may be a post that was deleted.
    if (ids === undefined || ids.has(run.id)) return [];
    return [{ file, message: `does not show ${run.id}, whose manifest entry lists this page` }];
  });
}

function checkPageHasRun(
  file: string,
  showsRun: boolean,
  ids: ReadonlySet<string>,
): readonly SiteProblem[] {
  const id = runPagePattern.exec(file)?.[1];
  if (id !== undefined && !ids.has(id)) {
    return [{ file, message: `is the page of ${id}, which is not in the manifest` }];
  }
  if (!resultsPagePattern.test(file) || showsRun) return [];
  return [{ file, message: "describes results, but shows no run" }];
}

function findLinkedRuns(base: string, { url, references }: BuiltPage): ReadonlySet<string> {
  const pageUrl = new URL(url, "https://site.example");
  const link = new RegExp(`^${pageUrl.origin}${base}${languagePattern}/runs/([^#]+)/(?:#.*)?$`);
  // Thousands of line numbers link to their own page, and differ only in the fragment.
  const targets = new Set(references.map((reference) => reference.replace(/#.*/s, "")));
  return new Set(
    [...targets].flatMap((target) => link.exec(URL.parse(target, pageUrl)?.href ?? "")?.[1] ?? []),
  );
}

function compare(left: string, right: string): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
