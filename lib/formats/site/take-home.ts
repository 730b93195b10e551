import type { Run } from "../engine/manifest.ts";

// What a reader takes home from the site: both programs as packages of npm, and for each run an archive
// that runs it again. Pages print these lines, and archives repeat them.

export const programsTakenHome = ["yichus", "evenly"] as const;

/** The package that audits the whole site and repeats all runs, relative to the site's base. */
export const siteAuditFile = "archives/site-audit.tgz";

/** Without it, npm 12 and newer refuse to install an archive from a URL. */
const allowUrls = "--allow-remote=root";

/** Returns the path of a program's package, relative to the site's base. */
export function programFile(program: string, version: string): string {
  return `programs/${packageFile(program, version)}`;
}

/** Returns the name that `npm pack` gives a package's archive. */
export function packageFile(name: string, version: string): string {
  return `${name.replace(/^@(.+)\//, "$1-")}-${version}.tgz`;
}

/** Finds a program's version in the names of the site's files. */
export function programVersion(program: string, files: readonly string[]): string | undefined {
  const [start, end] = programFile(program, "|").split("|");
  if (start === undefined || end === undefined) return undefined;
  return files
    .find((file) => file.startsWith(start) && file.endsWith(end))
    ?.slice(start.length, -end.length);
}

/** Returns the path of a run's archive, relative to the site's base. */
export function archiveFile({ id }: Pick<Run, "id">): string {
  return `archives/${id}.tgz`;
}

/** Returns the command that installs a program globally. `place` is the site's base URL, ending in a slash. */
export function installLine(place: string, program: string, version: string): string {
  return `npm install --global ${allowUrls} ${place}${programFile(program, version)}`;
}

/**
 * Returns the command that repeats a run with only Node and npm and compares the bytes. npx caches by URL,
 * so the archive's `digest` is part of the URL.
 */
export function rerunLine(
  place: string,
  run: Pick<Run, "id" | "command">,
  { version, digest }: { readonly version: string; readonly digest: string },
): string {
  const program = `${place}${programFile(run.command[0], version)}`;
  const archive = `${place}${archiveFile(run)}#${digest.slice(0, 8)}`;
  return `npx --yes ${allowUrls} --package=${program} --package=${archive} rerun`;
}

/**
 * Returns the command that audits the site at `place` and repeats all its runs with only Node and npm.
 * `packages` are the paths and digests of the programs and of `siteAuditFile`.
 */
export function siteAuditCommand(
  place: string,
  packages: readonly { readonly file: string; readonly digest: string }[],
): string {
  const options = packages.map(
    ({ file, digest }) => `  --package=${place}${file}#${digest.slice(0, 8)}`,
  );
  return [`npx --yes ${allowUrls}`, ...options, `  site-audit ${place} --rerun`].join(" \\\n");
}
