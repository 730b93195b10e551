import { statSync } from "node:fs";
import path from "node:path";
import { inRoot, root } from "../project.ts";

/**
 * Returns the project files that a text mentions, such as a command line or an error message, as paths
 * from the project's root. Names are resolved against `directory`, and also tried with each of
 * `endings`, since imports omit them.
 */
export function namedFiles(
  text: string,
  directory: string,
  endings: readonly string[] = [],
): readonly string[] {
  const words = text.split(/[^\p{L}\p{N}_@%+.,/-]+/u).flatMap((word) => [word, ...partsOf(word)]);
  const found = new Set<string>();
  for (const word of words) {
    if (word === "" || /^[./]*$/.test(word)) continue;
    for (const name of [word, ...endings.map((ending) => `${word}${ending}`)]) {
      const file = projectFile(name, directory);
      if (file !== undefined) found.add(file);
    }
  }
  return [...found].sort();
}

/** Returns other readings of a word: without trailing punctuation, and with `a.b` as `a/b`. */
function partsOf(word: string): readonly string[] {
  const bare = word.replace(/[.,]+$/, "");
  return [bare, bare.replaceAll(".", "/")];
}

/** Returns a file by its path from the project's top folder; undefined when there is none in the project. */
function projectFile(name: string, directory: string): string | undefined {
  const absolute = path.isAbsolute(name) ? name : inRoot(directory, name);
  const within = path.relative(root, absolute).split(path.sep).join("/");
  if (within.startsWith("../") || within.startsWith("node_modules/")) return undefined;
  return statSync(absolute, { throwIfNoEntry: false })?.isFile() ? within : undefined;
}
