import { existsSync } from "node:fs";
import { inRoot } from "../project.ts";

// `docusaurus docs:version 1.0` copies a site's pages and their translations, and lists the version in a file. A further
// docs plugin, such as `api`, adds its ID to each of these names.

/** The directory of the site: `website/`, or nothing at the top of the project. */
const sitePattern = "^(?<site>(?:.*/)?)";

const idPattern = "(?<plugin>[^/]+)";

const frozenDirectories = [
  // website/versioned_docs/version-1.0/intro.md
  // website/api_versioned_docs/version-1.0/intro.md
  `${sitePattern}(?:${idPattern}_)?versioned_docs/(?=version-)`,
  // website/i18n/ja/docusaurus-plugin-content-docs/version-1.0/intro.md
  // website/i18n/ja/docusaurus-plugin-content-docs-api/version-1.0/intro.md
  `${sitePattern}i18n/[^/]+/docusaurus-plugin-content-docs(?:-${idPattern})?/version-[^/]+/`,
].map((source) => new RegExp(source));

/**
 * Returns the directory of frozen documentation that contains a page, such as `website/versioned_docs/`. Its figures are
 * those of an earlier release.
 */
export function findFrozenDirectory(page: string): string | undefined {
  const match = frozenDirectories.map((pattern) => pattern.exec(page)).find(Boolean);
  if (!match) return undefined;
  const { site = "", plugin } = match.groups ?? {};
  // website/versions.json
  // website/api_versions.json
  const versions = plugin === undefined ? "versions.json" : `${plugin}_versions.json`;
  return existsSync(inRoot(site, versions)) ? match[0] : undefined;
}
