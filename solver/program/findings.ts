import type { Source } from "../bosatsu/tree/source.ts";
import type { Diagnostic, ErrorReport } from "./diagnostics.ts";

/** Errors and lints, both as data and as text. */
export type Findings = {
  readonly diagnostics: readonly Diagnostic[];
  /** As the command line prints it; empty when nothing is wrong. */
  readonly problems: string;
};

/** Renders errors and lints. Loads the messages only when needed, since they are a tenth of the program. */
export async function renderFindings(report: ErrorReport, inputSource: Source): Promise<Findings> {
  if (report.ok && report.problems.length === 0) return { diagnostics: [], problems: "" };
  const { getDiagnostics, formatProblems } = await import("./diagnostics.ts");
  return {
    diagnostics: getDiagnostics(report, inputSource),
    problems: formatProblems(report, inputSource.path),
  };
}

/** Returns the finding for a program that exceeds a limit on steps or memory. */
export function createLimitFinding({ message }: Error): Findings {
  return createErrorFinding("TooLarge", `The program exceeds a limit: ${message}.`);
}

/** Returns a single error without a location. */
export function createErrorFinding(code: string, message: string): Findings {
  const problem = { code, severity: "error", message, hint: undefined, place: undefined } as const;
  return { diagnostics: [problem], problems: `${message}\n` };
}

/** Adds warnings about the user's data, as lints without a location. */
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
