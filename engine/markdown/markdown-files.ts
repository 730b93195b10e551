import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { findGitIgnored } from "../privacy/git-ignored.ts";
import {
  acceptedDirectory,
  fallbackBackupsDirectory,
  inRoot,
  manifestPath,
  root,
  workDirectory,
} from "../project.ts";
import { getPageFormat } from "./marker-syntax.ts";

const skippedEverywhere = new Set([
  "node_modules",
  ".git",
  workDirectory,
  fallbackBackupsDirectory,
]);
const skippedAtRoot = new Set([acceptedDirectory, "artifacts", "build", "dist"]);
const skippedWherePublished = new Set(["artifacts", "sources"]);

/** Directories that usually belong to a tool, such as `.venv`. They are searched unless git ignores them. */
const usuallyGenerated = /^(?:\.(?!github$).*|accepted|artifacts|build|dist)$/;

/** Returns the project's own pages and notebooks below a directory, sorted. */
export function listMarkdownFiles(directory = ""): readonly string[] {
  const has = (name: string) => directory !== "" && existsSync(inRoot(directory, name));
  // A directory with its own manifest is another project, whose markers name its own runs. The exception is a
  // directory that was published into, such as docs/: the author's pages are there, next to copies of the inputs.
  const isPublished = has(manifestPath) && has("SHA256SUMS");
  if (has(manifestPath) && !isPublished) return [];
  const toPath = (name: string) => path.posix.join(directory, name);
  const entries = readdirSync(inRoot(directory), { withFileTypes: true });
  const directories = entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .filter((name) => !skippedEverywhere.has(name))
    .filter((name) => !(directory === "" && skippedAtRoot.has(name)))
    .filter((name) => !(isPublished && skippedWherePublished.has(name)));
  const ignored = findGitIgnored(
    directories.filter((name) => usuallyGenerated.test(name)).map(toPath),
    root,
  );
  return [
    ...entries
      .filter((entry) => entry.isFile())
      .filter(({ name }) => getPageFormat(name) !== undefined || /\.ipynb$/i.test(name))
      .map(({ name }) => toPath(name)),
    ...directories
      .map(toPath)
      .filter((name) => !ignored.has(name))
      .flatMap((name) => listMarkdownFiles(name)),
  ].sort();
}
