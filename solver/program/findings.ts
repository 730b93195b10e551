import type { Source } from "../bosatsu/tree/source.ts";
import type { Diagnostic, Found } from "./diagnostics.ts";

/** Errors and lints, both as data and as text. */
export type Findings = {
  readonly diagnostics: readonly Diagnostic[];
  /** As the command line prints it; empty when nothing is wrong. */
  readonly problems: string;
};

/** Renders errors and lints. Loads the messages only when needed, since they are a tenth of the program. */
export async function findingsOf(found: Found, question: Source): Promise<Findings> {
  if (found.ok && found.problems.length === 0) return { diagnostics: [], problems: "" };
  const { diagnosticsOf, problemsText } = await import("./diagnostics.ts");
  return {
    diagnostics: diagnosticsOf(found, question),
    problems: problemsText(found, question.path),
  };
}

/** Returns the finding for a program that exceeds a limit on steps or memory. */
export function tooLarge({ message }: Error): Findings {
  return oneFinding("TooLarge", `The program exceeds a limit: ${message}.`);
}

/** Returns a single error without a place. */
export function oneFinding(code: string, message: string): Findings {
  const problem = { code, severity: "error", message, hint: undefined, place: undefined } as const;
  return { diagnostics: [problem], problems: `${message}\n` };
}

/** Adds warnings about the user's data, as lints without a place. */
export function withWarnings(findings: Findings, warnings: readonly string[]): Findings {
  const lint = {
    code: "SuspectData",
    severity: "lint",
    hint: undefined,
    place: undefined,
  } as const;
  return {
    diagnostics: [...findings.diagnostics, ...warnings.map((message) => ({ ...lint, message }))],
    problems: findings.problems + warnings.map((message) => `Warning: ${message}\n`).join(""),
  };
}
