import type { Diagnostic } from "../program/diagnostics.ts";

export const lintHint = "Lints count as errors. Fix them, or pass --warn to continue.";

/** Returns the hint as a line if only lints have stopped a command, or else an empty string. */
export function formatLintHint(diagnostics: readonly Diagnostic[]): string {
  const hasOnlyLints =
    diagnostics.length > 0 && diagnostics.every(({ severity }) => severity === "lint");
  return hasOnlyLints ? `\n${lintHint}\n` : "";
}
