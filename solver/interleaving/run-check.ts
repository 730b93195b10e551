import {
  encodeInterleaving,
  type InterleavingResult,
} from "@receipts/formats/solver/interleaving.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import type { Diagnostic } from "../program/diagnostics.ts";
import { createLimitDiagnostics, renderDiagnostics } from "../program/rendered-diagnostics.ts";
import { checkInterleavings, type InterleavingRequest } from "./check.ts";
import { formatInterleavingReport } from "./result/text.ts";

/** The outcome of a check as a command prints it, with its exit status. */
export type InterleavingReport = {
  /**
   * The exit status: 0 if every property holds, 1 if a property is violated or inconclusive, and 2 if the check could
   * not run.
   */
  readonly status: 0 | 1 | 2;
  /** The result as data. It is absent if the status is 2. */
  readonly interleaving?: InterleavingResult;
  /** The contents of the result file, or `undefined` if the status is 2. */
  readonly result: string | undefined;
  /** The human-readable result. It is empty if the status is 2. */
  readonly text: string;
  /** Errors and lints as data. */
  readonly diagnostics: readonly Diagnostic[];
  /** Human-readable errors and lints with their locations; empty if there are none. */
  readonly problems: string;
};

/** Runs the check and renders its result. Both the command line and the browser use this function. */
export async function runInterleavingCheck(
  request: InterleavingRequest,
): Promise<InterleavingReport> {
  try {
    const outcome = await checkInterleavings(request);
    const problemReport = await renderDiagnostics(outcome, request.scenario);
    if (!outcome.ok) return { ...failedReport, ...problemReport };
    const { interleaving } = outcome;
    return {
      status: interleaving.properties.every(({ verdict }) => verdict === "holds") ? 0 : 1,
      interleaving,
      result: encodeInterleaving(interleaving),
      text: formatInterleavingReport(interleaving),
      ...problemReport,
    };
  } catch (error) {
    if (!(error instanceof EvaluationLimit)) throw error;
    return { ...failedReport, ...createLimitDiagnostics(error) };
  }
}

const failedReport = { status: 2, result: undefined, text: "" } as const;
