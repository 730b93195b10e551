import { encodeInterleaving, type Interleaving } from "@receipts/formats/solver/interleaving.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import type { Diagnostic } from "../program/diagnostics.ts";
import { findingsOf, tooLarge } from "../program/findings.ts";
import { checkInterleavings, type Inquiry } from "./check.ts";
import { interleavingText } from "./result/text.ts";

/** The outcome of a check as a command prints it, with its exit status. */
export type InterleavingAnswer = {
  /** 0: every property holds. 1: one is violated or inconclusive. 2: nothing could be run. */
  readonly status: 0 | 1 | 2;
  /** The result; absent with status 2. */
  readonly interleaving?: Interleaving;
  /** The result file's text; `undefined` with status 2. */
  readonly result: string | undefined;
  /** The result for people; empty on 2. */
  readonly text: string;
  /** Errors and lints as data. */
  readonly diagnostics: readonly Diagnostic[];
  /** Errors and lints for people, each with its place; empty when there are none. */
  readonly problems: string;
};

/** Runs the check and renders its result, for the command and for the page. */
export async function answerInquiry(inquiry: Inquiry): Promise<InterleavingAnswer> {
  try {
    const checked = await checkInterleavings(inquiry);
    const findings = await findingsOf(checked, inquiry.scenario);
    if (!checked.ok) return { ...refused, ...findings };
    const { interleaving } = checked;
    return {
      status: interleaving.properties.every(({ verdict }) => verdict === "holds") ? 0 : 1,
      interleaving,
      result: encodeInterleaving(interleaving),
      text: interleavingText(interleaving),
      ...findings,
    };
  } catch (error) {
    if (!(error instanceof EvaluationLimit)) throw error;
    return { ...refused, ...tooLarge(error) };
  }
}

const refused = { status: 2, result: undefined, text: "" } as const;
