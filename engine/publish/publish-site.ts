import { statSync } from "node:fs";
import path from "node:path";
import { listOtherCopies } from "../audit/standalone/check-figures.ts";
import { isGeneratorDotfile } from "../audit/standalone/names.ts";
import { isWithin } from "../paths/globs.ts";
import { inRoot, root } from "../project.ts";
import { ResultMismatchError } from "../result-mismatch.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { findOldResults } from "./old-results.ts";
import { type BuildInfo, type Published, publish } from "./publish.ts";
import { listSiteFiles, type SiteFile } from "./site-files.ts";

/** The files that publishing itself writes. */
const ownFile =
  /^(?:(?:artifacts|sources|schemas)\/.*|SHA256SUMS|audit\.m?js|(?:deploy-manifest|diff|history|builders|ro-crate-metadata|execution)\.json)$/;
const dotfile = /(?:^|\/)\.[^/]*/;

/**
 * Checks a built site, and publishes the runs into it. Throws, and writes nothing, if the site shows an old result
 * (`ResultMismatchError`) or has a copy of a withheld file (`UnusableFileError`).
 */
export async function publishSite(
  directory: string,
  rerun: RerunResult,
  build: BuildInfo,
  warn: (line: string) => void,
): Promise<Published> {
  const [top, copyPath] = [path.resolve(root, directory), build.copyPath ?? ""];
  const all = listSiteFiles(top, copyPath);
  const otherCopies = listOtherCopies(all.map(({ name }) => name));
  const built = all
    .filter(({ name }) => !ownFile.test(name) && !dotfile.test(name))
    .filter(({ name }) => !otherCopies.some((other) => name.startsWith(other)));
  checkBuiltAfterRefresh(top, built, rerun);
  const errors = new Set<string>();
  for (const { file, message, isError } of await findOldResults(top, built, rerun)) {
    if (isError) errors.add(`${path.relative(".", file)}: ${message}`);
    else warn(`${path.relative(".", file)}: warning: ${message}. Build the site again.`);
  }
  if (errors.size > 0) {
    const advice = "Build the site again, and delete any of these files that remain unchanged.";
    throw new ResultMismatchError([...errors, advice].join("\n"));
  }
  const published = await publish(top, rerun, build);
  for (const name of listNeededDotfiles(top, copyPath)) {
    warn(
      `${path.relative(".", path.join(top, name))}: warning: the upload to GitHub Pages leaves out dotfiles, and the audit would then fail. Rename it, or upload hidden files too.`,
    );
  }
  return published;
}

/** Throws if the whole site was built before an output was refreshed, and so may show the old one. */
function checkBuiltAfterRefresh(
  top: string,
  built: readonly SiteFile[],
  { comparisons }: RerunResult,
): void {
  const refreshed = comparisons.flatMap((comparison) => comparison.refreshed ?? []);
  const others = built.filter(({ file }) => !refreshed.some((name) => inRoot(name) === file));
  // Unlike the modification time, the change time is not preserved by a copy.
  const getTime = (file: string) => statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? 0;
  const later = refreshed
    .filter((name) => !isWithin(inRoot(name), top))
    .filter((name) => others.every(({ file }) => getTime(file) < getTime(inRoot(name))));
  if (later.length === 0 || others.length === 0) return;
  throw new ResultMismatchError(
    `The site was built before the update of ${later.join(", ")}. Build it again, then publish.`,
  );
}

/** Returns the hidden files and directories without which the audit fails. */
function listNeededDotfiles(top: string, copyPath: string): ReadonlySet<string> {
  const names = listSiteFiles(top, copyPath)
    .filter(({ name }) => !isGeneratorDotfile(name))
    .map(({ file }) => dotfile.exec(path.relative(top, file)))
    .flatMap((match) => (match === null ? [] : match.input.slice(0, match.index) + match[0]));
  return new Set(names);
}
