import { existsSync, readdirSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findProjectBoundary } from "../git/repositories.ts";
import { inRoot, manifestPath } from "../project.ts";
import { readManifest } from "../runs/manifest/manifest-file.ts";
import { type PackageFile, readPackageFile } from "./package-file.ts";

/** What `init --site` knows about the directory that it sets up. */
export type SiteProject = {
  readonly directory: string;
  /** The top of the repository, where GitHub looks for workflows. Without a repository, it is `directory`. */
  readonly repository: string;
  /** The names of the files and directories directly in `directory`. */
  readonly entries: readonly string[];
  readonly packageFile: PackageFile;
  readonly runs: readonly Run[];
};

/** Reads the working directory, whose manifest may be in a parent. Throws `UnusableFileError`. */
export async function readSiteProject(): Promise<SiteProject> {
  const directory = process.cwd();
  return {
    directory,
    repository: findProjectBoundary(directory),
    entries: readdirSync(directory).sort(),
    packageFile: readPackageFile(directory),
    runs: existsSync(inRoot(manifestPath)) ? (await readManifest()).manifest.runs : [],
  };
}

export function findAstroConfig({ entries }: SiteProject): string | undefined {
  return entries.find((name) => /^astro\.config\.[cm]?[jt]s$/.test(name));
}

/** Returns whether `npm run build` ends with Astro, which then takes its flags and publishes the finished site. */
export function endsWithAstroBuild({ packageFile: { scripts = {} } }: SiteProject): boolean {
  return /\bastro build[^&|;]*$/.test(String(scripts["build"])) && !("postbuild" in scripts);
}
