import type { Language } from "@receipts/formats/site/languages.ts";

/** The base path that the site is served from, with slashes at both ends. */
const base = import.meta.env.BASE_URL.replace(/\/*$/, "/");

/** Returns the URL of a file in the built site, under the base path. */
export function fileLink(path: string): string {
  return `${base}${path}`;
}

/** Returns the URL of a page. `path` excludes the language, and is empty for the home page. */
export function pageLink(language: Language, path: string): string {
  return fileLink(path === "" ? `${language}/` : `${language}/${path}/`);
}

/** Returns the URL of a run's page, with an optional fragment. */
export function runLink(language: Language, run: string, fragment?: string): string {
  const page = pageLink(language, `runs/${run}`);
  return fragment === undefined ? page : `${page}#${encodeURI(fragment)}`;
}

/** Returns the id of a run's rerun widget. */
export function rerunAnchor(run: string): string {
  return `rerun-${run.replaceAll("/", "-")}`;
}

/** Returns the URL of a run's raw output file. */
export function artifactLink(run: string, name: string): string {
  return fileLink(`artifacts/${run}/${name}`);
}

/**
 * Returns the URL of the page that displays a source file, or of one line on that page. `path` is relative to the
 * repository root.
 */
export function sourcePageLink(language: Language, path: string, line?: number): string {
  const page = pageLink(language, `sources/${path}`);
  return line === undefined ? page : `${page}#L${line}`;
}

/** Returns the URL of a raw input file. `path` is relative to the repository. */
export function sourceLink(path: string): string {
  return fileLink(`sources/${path}`);
}
