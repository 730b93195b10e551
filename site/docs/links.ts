import {
  applyEdits,
  type MarkdownLink,
  resolveLinkTarget,
} from "@receipts/formats/site/markdown-outline.ts";
import { parseBranch } from "@receipts/formats/site/repository-url.ts";
import { findReferencePage, getPagePath } from "./paths.ts";

export type LinkResolvers = {
  /** Returns the URL of a page, given its path without the language prefix. */
  readonly page: (path: string) => string;
  /** Returns the URL of a file that the site publishes, such as a JSON Schema that a generated page links to. */
  readonly published: (file: string) => string;
  /** The repository's URL, if it is known. */
  readonly repository: string | undefined;
};

/**
 * Rewrites the relative links of a repository file for the site. A link to a file without a page points into the
 * repository, or becomes plain text if the repository's URL is unknown.
 */
export function rewriteLinks(
  source: { readonly file: string; readonly text: string; readonly links: readonly MarkdownLink[] },
  resolvers: LinkResolvers,
): string {
  const edits = source.links.flatMap(({ kind, url, label, start, end }) => {
    const target = url.startsWith("#") ? undefined : resolveLinkTarget(source.file, url);
    if (target === undefined) return [];
    if (kind !== "link") {
      throw new Error(`${source.file}: the site can show ${url} only as an inline link.`);
    }
    const fragment = target.anchor === "" ? "" : `#${encodeURI(target.anchor)}`;
    const reference = findReferencePage(target);
    const href =
      reference === undefined ? resolveFileLink(target.file, resolvers) : resolvers.page(reference);
    const text = href === undefined ? label : `[${label}](${href}${fragment})`;
    return [{ start, end, text }];
  });
  return applyEdits(source.text, edits);
}

function resolveFileLink(
  file: string,
  { page, published, repository }: LinkResolvers,
): string | undefined {
  const path = getPagePath(file);
  if (path !== undefined) return page(path);
  if (/^bench\/results\/\w+\.json$/.test(file)) return page("bench");
  if (file.startsWith("schemas/") || file === "THIRD-PARTY.txt") return published(file);
  return repository === undefined ? undefined : getFileUrl(repository, file);
}

/**
 * Prefixes each line that installs `./NAME.tgz` or `./NAME.vsix` with its download, so that it works without a clone.
 * `programs` holds the URLs of the published archives. npm could fetch them itself, but version 12 refuses URLs by
 * default, and a lock file would stop matching when the next deploy replaces the archive.
 */
export function addDownloadCommands(text: string, programs: readonly string[]): string {
  return text.replaceAll(/^(?:npm install|code --install-extension) .*/gm, (line) => {
    const args = line.split(" ");
    const urls = programs.filter((url) => args.includes(url.replace(/^.*\//, "./")));
    return urls.length === 0 ? line : `curl -fL -O ${urls.join(" -O ")} && ${line}`;
  });
}

/** Links each table cell that contains only the name of a published archive. `programs` holds the archives' URLs. */
export function linkArchiveNames(text: string, programs: readonly string[]): string {
  return text.replaceAll(/(?<=\| )`([^`]+)`(?= \|)/g, (cell, name) => {
    const url = programs.find((program) => program.endsWith(`/${name}`));
    return url === undefined ? cell : `[${cell}](${url})`;
  });
}

/**
 * Returns the URL for editing a file on GitHub. The editor needs a branch, so if `gitRef` is not one, returns the URL
 * for viewing the file.
 */
export function getEditUrl(repository: string, file: string, gitRef: string | undefined): string {
  const branch = parseBranch(gitRef);
  return getFileUrl(repository, file, branch === undefined ? undefined : `edit/${branch}`);
}

function getFileUrl(repository: string, file: string, view = "blob/HEAD"): string {
  return `${repository.replace(/(?:\.git)?\/*$/, "")}/${encodeURI(`${view}/${file}`)}`;
}
