import { existsSync, readdirSync, readFileSync } from "node:fs";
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
  /** The text of Astro's configuration file, if there is one. */
  readonly astroConfig: string | undefined;
  readonly runs: readonly Run[];
};

/** Reads the working directory, whose manifest may be in a parent. Throws `UnusableFileError`. */
export async function readSiteProject(): Promise<SiteProject> {
  const directory = process.cwd();
  const entries = readdirSync(directory).sort();
  const config = findAstroConfig({ entries });
  return {
    directory,
    repository: findProjectBoundary(directory),
    entries,
    packageFile: readPackageFile(directory),
    astroConfig: config && readFileSync(config, "utf8"),
    runs: existsSync(inRoot(manifestPath)) ? (await readManifest()).manifest.runs : [],
  };
}

export function findAstroConfig({ entries }: Pick<SiteProject, "entries">): string | undefined {
  return entries.find((name) => /^astro\.config\.[cm]?[jt]s$/.test(name));
}

/** Returns whether `npm run build` ends with Astro, which then takes its flags and publishes the finished site. */
export function endsWithAstroBuild({ packageFile: { scripts = {} } }: SiteProject): boolean {
  return /\bastro build[^&|;]*$/.test(String(scripts["build"])) && !("postbuild" in scripts);
}

/**
 * Returns whether the first thing that `npm run build` does is a rerun by our integration. An earlier step, even
 * `astro check`, may need the ignored outputs that a rerun restores.
 */
export function startsWithRerun(project: SiteProject): boolean {
  const { packageFile, astroConfig = "" } = project;
  const { scripts = {} } = packageFile;
  if (scripts["build"] !== "astro build" || "prebuild" in scripts) return false;
  const code = astroConfig.replaceAll(/\/\*.*?\*\/|(?<!:)\/\/[^\n]*/gs, "");
  const [, name] = /\bimport (\w+) from ["']@receipts\/astro["']/.exec(code) ?? [];
  const isCalled = name !== undefined && new RegExp(`[[,]\\s*${name}\\(`).test(code);
  return isCalled && !astroConfig.includes("componentsOnly") && endsWithAstroBuild(project);
}
