import { existsSync } from "node:fs";
import { inRoot } from "../project.ts";

/** Where `docusaurus docs:version` copies pages and their translations. A further docs plugin adds its ID to the names. */
const frozenDirectories = [
  /^(?<site>(?:.*\/)?)(?:(?<plugin>[^/]+)_)?versioned_docs\/(?=version-)/,
  /^(?<site>(?:.*\/)?)i18n\/[^/]+\/docusaurus-plugin-content-docs(?:-(?<plugin>[^/]+))?\/version-[^/]+\//,
];

/** Returns the directory of frozen documentation that contains a page. Its figures are those of an earlier release. */
export function findFrozenDirectory(page: string): string | undefined {
  const match = frozenDirectories.map((pattern) => pattern.exec(page)).find(Boolean);
  if (!match) return undefined;
  const { site = "", plugin } = match.groups ?? {};
  const versions = plugin === undefined ? "versions.json" : `${plugin}_versions.json`;
  return existsSync(inRoot(site, versions)) ? match[0] : undefined;
}
