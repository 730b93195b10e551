import type { Run } from "@receipts/formats/engine/manifest.ts";
import {
  archiveFile,
  installLine,
  programVersion,
  rerunLine,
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
  const text = repositoryText("build/deploy/take-home.json");
  if (text === undefined) return undefined;
  const digests: Readonly<Record<string, string>> = JSON.parse(text);
  const [program] = run.command;
  const version = programVersion(program, Object.keys(digests));
  const digest = digests[archiveFile(run)];
  if (version === undefined || digest === undefined) return undefined;
  return {
    install: installLine(place, program, version),
    rerun: rerunLine(place, run, { version, digest }),
  };
}
