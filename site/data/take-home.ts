import type { Run } from "@receipts/formats/engine/manifest.ts";
import {
  archiveFile,
  installLine,
  programFile,
  programsTakenHome,
  programVersion,
  rerunLine,
  siteAuditCommand,
  siteAuditFile,
} from "@receipts/formats/site/take-home.ts";
import { repositoryText } from "./repository.ts";

/** Commands for the reader's shell. */
type TakeHome = {
  /** Installs the program of the run, so that a shell knows it by its name. */
  readonly install: string;
  /** Runs the run again and says whether the bytes are the same; it needs nothing installed before. */
  readonly rerun: string;
};

/**
 * Returns the commands that fetch and repeat a run from the site at `place`, or undefined if no build has
 * made the archives.
 */
export function takeHome(run: Run, place: string): TakeHome | undefined {
  const digests = readDigests();
  const [program] = run.command;
  const version = programVersion(program, Object.keys(digests));
  const digest = digests[archiveFile(run)];
  if (version === undefined || digest === undefined) return undefined;
  return {
    install: installLine(place, program, version),
    rerun: rerunLine(place, run, { version, digest }),
  };
}

/** Returns the command that repeats all runs of the site at `place`, or undefined if no build has made its packages. */
export function rerunAllCommand(place: string): string | undefined {
  const digests = readDigests();
  const programs = programsTakenHome.map((program) =>
    programFile(program, programVersion(program, Object.keys(digests)) ?? ""),
  );
  const packages = [...programs, siteAuditFile].map((file) => ({
    file,
    digest: digests[file] ?? "",
  }));
  return packages.some(({ digest }) => digest === "")
    ? undefined
    : siteAuditCommand(place, packages);
}

function readDigests(): Readonly<Record<string, string>> {
  return JSON.parse(repositoryText("build/deploy/take-home.json") ?? "{}");
}
