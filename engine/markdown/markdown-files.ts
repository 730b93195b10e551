import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { gitIgnored } from "../privacy/git-ignored.ts";
import { acceptedFolder, inRoot, manifestPath, root, workFolder } from "../project.ts";

const skippedEverywhere = new Set(["node_modules", ".git", workFolder]);
const skippedAtRoot = new Set([acceptedFolder, "artifacts", "build", "dist"]);
const skippedWherePublished = new Set(["artifacts", "sources"]);

/** Directories that usually belong to a tool, such as `.venv`. They are searched unless git ignores them. */
const usuallyGenerated = /^(?:\.(?!github$).*|accepted|artifacts|build|dist)$/;

/** Returns the project's own Markdown files below a directory, sorted. */
export function markdownFiles(directory = ""): readonly string[] {
  const has = (name: string) => directory !== "" && existsSync(inRoot(directory, name));
  // A directory with its own manifest is another project, whose markers name its own runs. The exception is a
  // directory that was published into, such as docs/: the author's pages are there, next to copies of the inputs.
  const isPublished = has(manifestPath) && has("SHA256SUMS");
  if (has(manifestPath) && !isPublished) return [];
  const pathOf = (name: string) => path.posix.join(directory, name);
  const entries = readdirSync(inRoot(directory), { withFileTypes: true });
  const directories = entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .filter((name) => !skippedEverywhere.has(name))
    .filter((name) => !(directory === "" && skippedAtRoot.has(name)))
    .filter((name) => !(isPublished && skippedWherePublished.has(name)));
  const ignored = gitIgnored(
    directories.filter((name) => usuallyGenerated.test(name)).map(pathOf),
    root,
  );
  return [
    ...entries
      .filter((entry) => entry.isFile() && /\.(?:md|markdown)$/i.test(entry.name))
      .map(({ name }) => pathOf(name)),
    ...directories
      .map(pathOf)
      .filter((name) => !ignored.has(name))
      .flatMap((name) => markdownFiles(name)),
  ].sort();
}
