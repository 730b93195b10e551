import path from "node:path";
import type { ProcessResult } from "./process.ts";
import type { Accesses } from "./tracing/accesses.ts";

// A large input is mounted read-only, unless the command opens it for writing. Then it gets a private copy.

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
      return uses?.has("update") || uses?.has("change") || (hasFailed && uses?.has("blocked"));
    });
  }
  const isNamed = (name: string) =>
    [result.stderr, result.stdout].some((text) => text.includes(path.basename(name)));
  return hasFailed ? mounted.filter(isNamed) : [];
}
