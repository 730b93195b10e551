import { statSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../bytes.ts";
import { inRoot, readProjectFile } from "../project.ts";
import { listSearchedDirectories } from "../runs/cache/fingerprint.ts";
import { getFileStamp, inMemoryBytesMax } from "../runs/inputs/content.ts";
import { createProjectViews } from "../runs/inputs/project-view.ts";

/** Returns whether something differs from the version that an execution got. */
export type ChangeCheck = () => boolean | Promise<boolean>;

/** Matches prose, logs, and the working files of Astro and of editors. */
const notSource =
  /\.(?:mdx?|markdown|log|sw[a-p])$|[~#]$|(?:^|\/)(?:\.(?:astro|idea|obsidian)\/|nohup\.out$)/;

export function isSource(name: string): boolean {
  return !notSource.test(name);
}

/** Notes the content of a project file, which may be missing. Any write to a large file counts as a change. */
export function trackContent(name: string): ChangeCheck {
  const readVersion = () => {
    const stamp = getFileStamp(inRoot(name));
    const size = stamp ? statSync(inRoot(name), { throwIfNoEntry: false })?.size : undefined;
    const bytes = size !== undefined && size <= inMemoryBytesMax && readProjectFile(name);
    return bytes ? sha256(bytes) : stamp;
  };
  const version = readVersion();
  return checkAfterSave(name, () => readVersion() !== version);
}

/** Returns a check that repeats `compare` only after the file was written. */
export function checkAfterSave(name: string, compare: ChangeCheck): ChangeCheck {
  let last: { readonly stamp: string; readonly result: ReturnType<ChangeCheck> } | undefined;
  return () => {
    const stamp = getFileStamp(inRoot(name));
    if (last?.stamp !== stamp) last = { stamp, result: compare() };
    return last.result;
  };
}

/** Returns a function that lists the project's sources that have been written, created or deleted since this call. */
export function trackSources(run: Run, runs: readonly Run[]): () => readonly string[] {
  const readStamps = () => {
    const view = createProjectViews(runs)(run);
    const sources = listSearchedDirectories(view)
      .flatMap((directory) => view.listEntries(directory))
      .filter((name) => view.getKind(name) === "file" && isSource(name));
    return new Map(sources.map((name) => [name, getFileStamp(inRoot(name))]));
  };
  const before = readStamps();
  return () => {
    const now = readStamps();
    const names = new Set([...before.keys(), ...now.keys()]);
    return [...names].filter((name) => before.get(name) !== now.get(name));
  };
}
