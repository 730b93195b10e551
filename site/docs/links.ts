import { applyEdits, type Link, linkTarget } from "@receipts/formats/site/markdown-outline.ts";
import { pathOfFile } from "./paths.ts";

export type Destinations = {
  /** Returns the URL of a page from its path without the language. */
  readonly page: (path: string) => string;
  /** The repository's URL, if it is known. */
  readonly repository: string | undefined;
};

/**
 * Rewrites the relative links of a repository file for the site. A link to a file without a page points into the
 * repository, or becomes plain text if the repository's URL is unknown.
 */
export function withSiteLinks(
  source: { readonly file: string; readonly text: string; readonly links: readonly Link[] },
  { page, repository }: Destinations,
): string {
  const edits = source.links.flatMap(({ kind, url, label, start, end }) => {
    const target = url.startsWith("#") ? undefined : linkTarget(source.file, url);
    if (target === undefined) return [];
    if (kind !== "link") {
      throw new Error(`${source.file}: the site can show ${url} only as an inline link.`);
    }
    const fragment = target.anchor === "" ? "" : `#${encodeURI(target.anchor)}`;
    const path = pathOfFile(target.file);
    const file = repository === undefined ? undefined : fileUrl(repository, target.file);
    const address = path === undefined ? file : page(path);
    const text = address === undefined ? label : `[${label}](${address}${fragment})`;
    return [{ start, end, text }];
  });
  return applyEdits(source.text, edits);
}

/**
 * Replaces each `./NAME.tgz` that the site publishes as `programs/NAME.tgz` with its URL, so that an install
 * command works without a clone. `programs` holds the URLs.
 */
export function withPublishedPackages(text: string, programs: readonly string[]): string {
  return text.replaceAll(
    /(?<=npm install .*)(?<= )\.(\/[\w.-]+\.tgz)/g,
    (local, name: string) => programs.find((url) => url.endsWith(name)) ?? local,
  );
}

/** Returns the URL for editing a file. GitHub's editor needs a branch; without one, the file's page is linked. */
export function editUrl(repository: string, file: string, gitRef: string | undefined): string {
  const branch = /^refs\/heads\/(.+)$/.exec(gitRef ?? "")?.[1];
  return fileUrl(repository, file, branch === undefined ? undefined : `edit/${branch}`);
}

function fileUrl(repository: string, file: string, view = "blob/HEAD"): string {
  return `${repository.replace(/(?:\.git)?\/*$/, "")}/${encodeURI(`${view}/${file}`)}`;
}
