import type { Run } from "../engine/manifest.ts";
import { getNpmRequirements } from "./run-requirements.ts";
import { isSiteProgram, listUnpublishedNeeds, sitePrograms } from "./run-tools.ts";

// Paths and commands for the site's downloads. Both programs are offered as npm packages, and each run is offered as
// an archive with its inputs and expected outputs, so that readers can repeat it on their own machine. The site's
// pages show these commands, and the archives include them too.

export const downloadablePrograms = ["yichus", "evenly"] as const;

/** The package that audits the whole site and repeats all runs, relative to the site's base. */
export const siteAuditFile = "archives/site-audit.tgz";

/** The programs that have no package of their own. `siteAuditFile` contains them. */
export const siteAuditPrograms = sitePrograms.filter((name) => !isDownloadable(name));

/** Without this flag, npm 12 and newer refuse to install an archive from a URL. */
const allowRemoteFlag = "--allow-remote=root";

/** Returns the path of a program's package, relative to the site's base. */
export function getProgramPath(program: string): string {
  return `programs/${getPackageFileName(program)}`;
}

/** Returns the name of a package's archive, such as `receipts-astro.tgz` for `@receipts/astro`. */
export function getPackageFileName(name: string): string {
  return `${name.replace(/^@(.+)\//, "$1-")}.tgz`;
}

/** Adds a version to an archive's name, as `npm pack` does: `yichus.tgz` becomes `yichus-0.7.0.tgz`. */
export function addVersion(file: string, version: string): string {
  return file.replace(/\.\w+$/, (extension) => `-${version}${extension}`);
}

/** Returns the path of a run's archive, relative to the site's base. */
export function getArchivePath({ id }: Pick<Run, "id">): string {
  return `archives/${id}.tgz`;
}

/** Returns whether a program is published as an npm package. */
export function isDownloadable(name: string): boolean {
  return downloadablePrograms.some((program) => program === name);
}

/**
 * Returns the paths of the packages that a run's archive needs, or undefined if the run has no archive. `receipts`
 * repeats an observed run.
 */
export function listArchivePackages(run: Run): readonly string[] | undefined {
  if (run.recorded) return undefined;
  const [program] = run.command;
  const programPackage = isDownloadable(program) ? getProgramPath(program) : siteAuditFile;
  const ownPackages = isSiteProgram(program) ? [programPackage] : [];
  if (!run.observed) return ownPackages.length === 0 ? undefined : ownPackages;
  if (run.requires.length > 0 || listUnpublishedNeeds(run).length > 0) return undefined;
  return [getProgramPath("receipts"), ...ownPackages];
}

/**
 * Returns the commands that install a run's program and npm packages in the current directory, which needs no root,
 * and put the program on `PATH`. `baseUrl` is the site's base URL, ending in a slash.
 *
 * The archive changes with each deploy, so a lock file must not pin it. A second `npm install` would remove the unsaved
 * packages of the first.
 */
export function formatInstallCommand(baseUrl: string, run: Run): string {
  const packages = [
    `${baseUrl}${getProgramPath(run.command[0])}`,
    ...getNpmRequirements(run).map(({ name, version }) => `${name}@${version}`),
  ];
  return `npm install --prefix . --no-save ${allowRemoteFlag} ${packages.join(" ")}\nPATH="$PWD/node_modules/.bin:$PATH"`;
}

/** Returns the start of a command that runs a program of the package `file` without installing it. */
export function formatNpxCommand(
  baseUrl: string,
  { file, digest }: { readonly file: string; readonly digest: string },
): string {
  return `npx --yes ${allowRemoteFlag} --package=${baseUrl}${file}#${digest.slice(0, 8)}`;
}

/**
 * Returns the command that repeats a run with only Node and npm and compares the bytes. npx caches by URL,
 * so the archive's `digest` is part of the URL.
 */
export function formatRerunCommand(
  baseUrl: string,
  run: Pick<Run, "id">,
  { packages, digest }: { readonly packages: readonly string[]; readonly digest: string },
): string {
  const files = [...packages, `${getArchivePath(run)}#${digest.slice(0, 8)}`];
  const options = files.map((file) => `--package=${baseUrl}${file}`);
  return `npx --yes ${allowRemoteFlag} ${options.join(" ")} rerun`;
}

/**
 * Returns the command that audits the site at `baseUrl` and repeats all its runs with only Node and npm.
 * `packages` are the paths and digests of the programs and of `siteAuditFile`.
 */
export function formatSiteAuditCommand(
  baseUrl: string,
  packages: readonly { readonly file: string; readonly digest: string }[],
): string {
  const options = packages.map(
    ({ file, digest }) => `  --package=${baseUrl}${file}#${digest.slice(0, 8)}`,
  );
  return [`npx --yes ${allowRemoteFlag}`, ...options, `  site-audit ${baseUrl} --rerun`].join(
    " \\\n",
  );
}
