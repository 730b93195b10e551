/**
 * The versions in the download URLs of releases up to 0.7.0. Those URLs serve the current packages. Add no version:
 * each one is another copy of every package, which every later release must publish.
 */
export const formerVersions = ["0.1.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"];

/** Returns whether a published file is a copy of a package under an old name, such as `programs/yichus-0.4.0.tgz`. */
export function isFormerDownload(name: string): boolean {
  const [, version = ""] = /^programs\/[a-z-]+-([\d.]+)\.(?:tgz|vsix)$/.exec(name) ?? [];
  return formerVersions.includes(version);
}
