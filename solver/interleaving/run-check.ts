import {
  encodeInterleaving,
  type InterleavingResult,
} from "@receipts/formats/solver/interleaving.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import type { Diagnostic } from "../program/diagnostics.ts";
import { createLimitFinding, renderFindings } from "../program/findings.ts";
import { checkInterleavings, type InterleavingRequest } from "./check.ts";
import { formatInterleavingReport } from "./result/text.ts";

/** The outcome of a check as a command prints it, with its exit status. */
export type InterleavingReport = {
  /** 0: every property holds. 1: one is violated or inconclusive. 2: nothing could be run. */
  readonly status: 0 | 1 | 2;
  /** The result; absent with status 2. */
  readonly interleaving?: InterleavingResult;
  /** The result file's text; `undefined` with status 2. */
  readonly result: string | undefined;
  /** The human-readable result; empty with status 2. */
  readonly text: string;
  /** Errors and lints as data. */
  readonly diagnostics: readonly Diagnostic[];
  /** Human-readable errors and lints with their locations; empty if there are none. */
  readonly problems: string;
};

/** Runs the check and renders its result, for the command and for the page. */
export async function runInterleavingCheck(
  request: InterleavingRequest,
): Promise<InterleavingReport> {
  try {
    const outcome = await checkInterleavings(request);
    const findings = await renderFindings(outcome, request.scenario);
    if (!outcome.ok) return { ...failedReport, ...findings };
    const { interleaving } = outcome;
    return {
      status: interleaving.properties.every(({ verdict }) => verdict === "holds") ? 0 : 1,
      interleaving,
      result: encodeInterleaving(interleaving),
      text: formatInterleavingReport(interleaving),
      ...findings,
    };
  } catch (error) {
    if (!(error instanceof EvaluationLimit)) throw error;
    return { ...failedReport, ...createLimitFinding(error) };
  }
}

const failedReport = { status: 2, result: undefined, text: "" } as const;
