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

/** The place of a directory's parent. A `copy` is a directory that was published into. */
type Place = "top" | "copy" | "elsewhere";

/** Returns the project's own pages and notebooks below a directory, sorted. */
export function listMarkdownFiles(directory = ""): readonly string[] {
  const place = findPlace(directory);
  if (place === "other project") return [];
  const toPath = (name: string) => path.posix.join(directory, name);
  const entries = readdirSync(inRoot(directory), { withFileTypes: true });
  const pages = entries.filter((it) => it.isFile() && isPage(it.name)).map(({ name }) => name);
  const names = entries.filter((it) => it.isDirectory()).map(({ name }) => name);
  const select = (rule: ReturnType<typeof getSearchRule>) =>
    names.filter((name) => getSearchRule(name, place) === rule).map(toPath);
  const doubtful = select("unless ignored");
  const ignored = findGitIgnored(doubtful, root);
  const searched = [...select("always"), ...doubtful.filter((name) => !ignored.has(name))];
  return [...pages.map(toPath), ...searched.flatMap((name) => listMarkdownFiles(name))].sort();
}

function findPlace(directory: string): Place | "other project" {
  if (directory === "") return "top";
  const has = (name: string) => existsSync(inRoot(directory, name));
  if (!has(manifestPath)) return "elsewhere";
  // docs/SHA256SUMS: after `receipts publish docs`, the author's pages are still in docs/.
  if (has("SHA256SUMS")) return "copy";
  // examples/rain/deploy-manifest.json: the markers below examples/rain/ name that project's runs.
  return "other project";
}

function isPage(name: string): boolean {
  return getPageFormat(name) !== undefined || /\.ipynb$/i.test(name);
}

/** Says when a directory is searched for pages. */
function getSearchRule(name: string, place: Place): "always" | "unless ignored" | "never" {
  switch (name) {
    // site/node_modules/katex/README.md
    case "node_modules":
    case ".git":
    case workDirectory:
    case fallbackBackupsDirectory:
      return "never";
    // dist/index.md is generated, but docs/build/index.md may be a page about building.
    case acceptedDirectory:
    case "build":
    case "dist":
      return place === "top" ? "never" : "unless ignored";
    // artifacts/rain/report.md is an output, and docs/artifacts/rain/report.md its published copy.
    case "artifacts":
      return place === "elsewhere" ? "unless ignored" : "never";
    // docs/sources/notes.md is the published copy of the input notes.md.
    case "sources":
      return place === "copy" ? "never" : "always";
    // .github/README.md is a repository's front page.
    case ".github":
      return "always";
    // .venv/lib/README.md belongs to a tool, but .changeset/rain.md to the author.
    default:
      return name.startsWith(".") ? "unless ignored" : "always";
  }
}
