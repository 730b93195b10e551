export const manifestName = "deploy-manifest.json";
export const sumsName = "SHA256SUMS";
export const executionName = "execution.json";
/** Oldest first. */
export const manifestSchemas = [
  "receipts.manifest/1",
  "receipts.manifest/2",
  "receipts.manifest/3",
  "receipts.manifest/4",
  "receipts.manifest/5",
  "receipts.manifest/6",
  "receipts.manifest/7",
  "receipts.manifest/8",
] as const;
export const executionSchema = "receipts.execution/1";
export const siteLinkName = "receipts-site.json";
export const siteLinkSchema = "receipts.site/1";

/** Returns whether a file is one of the dotfiles that site generators leave, and that no page needs. */
export function isGeneratorDotfile(name: string): boolean {
  const dotfile =
    /(?:^|\/)\.(?:(?:nojekyll|buildinfo(?:\.bak)?|assetsignore|gitignore|gitkeep|DS_Store)$|(?:doctrees|vite)\/)/;
  return dotfile.test(name) && !/^(?:artifacts|sources)\//.test(name);
}

/** On macOS, Finder creates and rewrites this file in any directory that it shows. */
export const finderFileName = ".DS_Store";

export function isFinderFile(name: string): boolean {
  return `/${name}`.endsWith(`/${finderFileName}`);
}

/** Files that many hosts use as configuration and do not serve. */
const hostFiles =
  /^\/?(?:_headers|_redirects|_routes\.json|_worker\.js(?:\/.*\.m?js)?|CNAME|404\.html)$/;
/** Apache answers with HTTP 403 for these. */
const apacheFiles = /^(?!artifacts\/|sources\/)(?:.*\/)?\.htaccess$/;

/** Returns whether a file has a name that hosts read as their configuration, and do not serve. */
export function isHostConfiguration(name: string): boolean {
  return hostFiles.test(name) || apacheFiles.test(name);
}

/** A message counts further names. */
const listedNamesMax = 10;

/** Returns a sorted list of names for a message. */
export function formatNames(names: readonly string[]): string {
  const more = names.length - listedNamesMax;
  return (
    names.toSorted().slice(0, listedNamesMax).join(", ") + (more > 0 ? ` and ${more} more` : "")
  );
}
