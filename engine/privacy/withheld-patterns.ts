import { statSync } from "node:fs";
import path from "node:path";
import { CannotRunError } from "@receipts/command-line/context.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isGlob, listParents } from "../paths/globs.ts";
import { inRoot, root } from "../project.ts";
import type { FileChoices } from "./choices.ts";
import { createPatternMatcher, listFileSettings } from "./withheld-list.ts";

// `--withhold` takes directories and globs. The manifest's `withheld` list keeps them, so they cover later files too.

/** Returns whether a path in the project is a directory, or a glob that is not also the name of a file. */
export function isPattern(name: string): boolean {
  return statSync(inRoot(name), { throwIfNoEntry: false })?.isDirectory() ?? isGlob(name);
}

/**
 * Replaces the withheld directories and globs with the files of some runs that they cover, and returns them as
 * `patterns`. Throws `CannotRunError` for a glob that covers none, because it may be mistyped.
 */
export function expandPatterns(
  { publish, withhold }: FileChoices,
  runs: readonly Run[],
): FileChoices & { readonly patterns: readonly string[] } {
  const files = runs.flatMap(listFileSettings).map((file) => file.path);
  // A directory of outputs may not exist yet.
  const directories = new Set(files.flatMap(listParents));
  const typed = withhold.filter((name) => directories.has(name) || isPattern(name));
  const unmatched = typed
    .filter(isGlob)
    .find((glob) => !files.some(createPatternMatcher([glob], root)));
  if (unmatched !== undefined) {
    throw new CannotRunError(
      `--withhold ${unmatched} matches no input or output. Correct the glob, or pass a directory. Nothing was changed.`,
    );
  }
  const patterns = typed.map((name) => (isGlob(name) ? name : path.posix.join(name, "**")));
  const covered = files
    .filter(createPatternMatcher(patterns, root))
    .filter((name) => !publish.includes(name));
  const named = withhold.filter((name) => !typed.includes(name));
  return { publish, withhold: [...named, ...covered], patterns };
}
