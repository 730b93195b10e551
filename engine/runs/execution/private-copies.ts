import path from "node:path";
import { findOwningDatabase, isDatabase } from "../inputs/databases.ts";
import type { ProcessResult } from "./process.ts";
import type { Accesses } from "./tracing/accesses.ts";

// A large input is mounted read-only, unless the command opens it for writing. Then it gets a private copy.

/** Returns whether a large file needs a copy although no trace will say so. SQLite would fall back to reading. */
export function isOpenedForWriting(name: string, file: string): boolean {
  return isDatabase(file) || findOwningDatabase(name) !== undefined;
}

type Outcome = {
  readonly result: ProcessResult;
  readonly accesses: Accesses | undefined;
  readonly hasFailed: boolean;
};

/** Returns the mounted files that a command tried to open for writing. Without a trace, its error may name them. */
export function findRefusedFiles(mounted: readonly string[], outcome: Outcome): readonly string[] {
  const { result, accesses, hasFailed } = outcome;
  if (accesses !== undefined) {
    return mounted.filter((name) => {
      const uses = accesses.project.get(name)?.uses;
      return uses?.has("update") || uses?.has("change");
    });
  }
  const isNamed = (name: string) =>
    [result.stderr, result.stdout].some((text) => text.includes(path.basename(name)));
  return hasFailed ? mounted.filter(isNamed) : [];
}
