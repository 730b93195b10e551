import type { Run } from "@receipts/formats/engine/manifest.ts";
import {
  downloadablePrograms,
  formatInstallCommand,
  formatNpxCommand,
  formatRerunCommand,
  formatSiteAuditCommand,
  getArchivePath,
  getProgramPath,
  isDownloadable,
  listArchivePackages,
  siteAuditFile,
} from "@receipts/formats/site/downloads.ts";
import { readRepositoryFile } from "./repository.ts";

/** The shell commands with which readers reproduce a run on their own machines. */
type TakeHomeCommands = {
  /** Installs the run's program and npm packages. Undefined unless the site has the program's package. */
  readonly install: string | undefined;
  /** Repeats the run and reports whether the output is identical. It works without running `install` first. */
  readonly rerun: string;
};

/**
 * Returns the commands that fetch and repeat a run from the site at `siteUrl`, or undefined if the run has no archive,
 * or no build has created it.
 */
export function getTakeHomeCommands(run: Run, siteUrl: string): TakeHomeCommands | undefined {
  const digests = readDigests();
  const [program] = run.command;
  const digest = digests[getArchivePath(run)];
  if (digest === undefined) return undefined;
  const packages = listArchivePackages(run) ?? [];
  return {
    install: isDownloadable(program) ? formatInstallCommand(siteUrl, run) : undefined,
    rerun: formatRerunCommand(siteUrl, run, { packages, digest }),
  };
}

/**
 * Returns the command that repeats all runs of the site at `siteUrl`, or undefined if the packages have not been
 * built.
 */
export function getRerunAllCommand(siteUrl: string): string | undefined {
  const digests = readDigests();
  const programs = downloadablePrograms.map(getProgramPath);
  const packages = [...programs, siteAuditFile].map((file) => ({
    file,
    digest: digests[file] ?? "",
  }));
  return packages.some(({ digest }) => digest === "")
    ? undefined
    : formatSiteAuditCommand(siteUrl, packages);
}

/** Returns the command that starts a program without installing it, or undefined if its package has not been built. */
export function getNpxCommand(program: string, siteUrl: string): string | undefined {
  const file = getProgramPath(program);
  const digest = readDigests()[file];
  return digest && `${formatNpxCommand(siteUrl, { file, digest })} ${program}`;
}

function readDigests(): Readonly<Record<string, string>> {
  return JSON.parse(readRepositoryFile("build/deploy/take-home.json") ?? "{}");
}
