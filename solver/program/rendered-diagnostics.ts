import type { Source } from "../bosatsu/tree/source.ts";
import type { Diagnostic, ErrorReport } from "./diagnostics.ts";

/** Errors and lints, both as data and as text. */
export type RenderedDiagnostics = {
  readonly diagnostics: readonly Diagnostic[];
  /** The diagnostics as the command line prints them, or an empty string if there are none. */
  readonly problems: string;
};

/**
 * Renders errors and lints. The message texts are imported only when needed, since they make up a tenth of the
 * program's size.
 */
export async function renderDiagnostics(
  report: ErrorReport,
  inputSource: Source,
): Promise<RenderedDiagnostics> {
  if (report.ok && report.problems.length === 0) return { diagnostics: [], problems: "" };
  const { getDiagnostics, formatProblems } = await import("./diagnostics.ts");
  return {
    diagnostics: getDiagnostics(report, inputSource),
    problems: formatProblems(report, inputSource.path),
  };
}

/** Returns the diagnostics for a program that exceeds a limit on steps or memory. */
export function createLimitDiagnostics({ message }: Error): RenderedDiagnostics {
  return createErrorDiagnostics("TooLarge", `The program exceeds a limit: ${message}.`);
}

/** Returns a single error without a location. */
export function createErrorDiagnostics(code: string, message: string): RenderedDiagnostics {
  const problem = { code, severity: "error", message, hint: undefined, place: undefined } as const;
  return { diagnostics: [problem], problems: `${message}\n` };
}

/** Adds warnings about the user's data, as lints without a location. */
export function withWarnings(
  rendered: RenderedDiagnostics,
  warnings: readonly string[],
): RenderedDiagnostics {
  const lint = {
    code: "SuspectData",
    severity: "lint",
    hint: undefined,
    place: undefined,
  } as const;
  return {
    diagnostics: [...rendered.diagnostics, ...warnings.map((message) => ({ ...lint, message }))],
    problems: rendered.problems + warnings.map((message) => `Warning: ${message}\n`).join(""),
  };
}
