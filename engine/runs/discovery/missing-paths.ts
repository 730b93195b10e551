import path from "node:path";
import { discardsStderr, type Run } from "@receipts/formats/engine/manifest.ts";
import { isNotebook } from "../../paths/block-scripts.ts";
import type { Accesses } from "../execution/tracing/accesses.ts";
import { listOpenErrors } from "../inputs/missed-inputs.ts";
import { getKindOnDisk } from "../inputs/project-view.ts";

/** What a command did. Without a trace, only its complaints show what it looked for. */
export type SearchEvidence = { readonly accesses: Accesses | undefined; readonly stderr: Buffer };

export const missingPathSummary =
  "reports a missing file on standard error. Correct its name, or silence that error";

/**
 * Describes a path of the project that a command has looked for in vain, and has complained about, as
 * `grep 404 acess.log | wc -l` does before it prints 0. The command is the subject.
 */
export function describeMissingPath(run: Run, evidence: SearchEvidence): string | undefined {
  // A cell shows its error in the page, and a command that is meant to fail may have it as its result.
  const showsErrors = isNotebook(run) || (run.exitCode !== 0 && !discardsStderr(run));
  const errors = showsErrors ? [] : listOpenErrors(evidence.stderr);
  if (errors.length === 0) return undefined;
  const lines = errors.map((line) => line.normalize());
  const text = lines.join("\n");
  for (const name of listAbsentPaths(evidence.accesses)) {
    const base = getQuotedPart(name).normalize();
    // A command can miss thousands of paths, of which the errors mention few.
    if (!text.includes(base)) continue;
    const pattern = createNamePattern(base);
    const error = lines.find((line) => pattern.test(line));
    if (error !== undefined && getKindOnDisk(name) === undefined)
      return `cannot open ${name}, so its result may be wrong:\n  ${error.trim()}\nCorrect the name. If the file is optional, silence that error, as with 2>/dev/null, or show it in the result with 2>&1.`;
  }
  return undefined;
}

/** Lists the paths of the project that a traced command never found. */
export function listAbsentPaths(accesses: Accesses | undefined): readonly string[] {
  return [...(accesses?.project ?? [])].flatMap(([name, { uses }]) =>
    uses.size === 1 && uses.has("absent") ? name : [],
  );
}

/**
 * Returns the end of a path that an error about it must have. The error of `grep` starts with "grep:", which does not mean
 * the `node_modules/.bin/grep` that a search along PATH has missed.
 */
function getQuotedPart(name: string): string {
  return /(?<=^|\/)\.?bin\/[^/]+$/.exec(name)?.[0] ?? path.posix.basename(name);
}

/** Matches `a.log` in "grep: logs/a.log: No such file", but not in `data.log`, `a.log.1` or `a.log/b`. */
function createNamePattern(name: string): RegExp {
  const whole = `(?<![\\p{L}\\p{N}_.-])${RegExp.escape(name)}(?![\\p{L}\\p{N}_/-]|\\.\\S)`;
  return new RegExp(whole, "u");
}
