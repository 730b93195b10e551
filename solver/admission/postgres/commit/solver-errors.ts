import { EvaluationLimit } from "../../../bosatsu/evaluate/limit.ts";
import { formatInputError } from "../../../program/format-input-error.ts";
import { InputError } from "../../../program/input-error.ts";
import { createLimitDiagnostics } from "../../../program/rendered-diagnostics.ts";
import { stripGeneratedLocation } from "../../admit.ts";
import { AdmissionError, type AdmissionErrorCode } from "../error.ts";

/** The context for locating an error: the source texts by path, and the path of the batch. */
type ErrorContext = { readonly texts?: ReadonlyMap<string, string>; readonly path?: string };

/** Converts an error that the user's program or input caused to an `AdmissionError`. Returns any other error unchanged. */
export function asAdmissionError(
  error: unknown,
  { texts = new Map(), path = "" }: ErrorContext,
  code: AdmissionErrorCode,
): unknown {
  if (error instanceof InputError) {
    const text = formatInputError(stripGeneratedLocation(error.info), path, texts);
    return new AdmissionError(code, text.trimEnd());
  }
  if (error instanceof EvaluationLimit) {
    return new AdmissionError(code, createLimitDiagnostics(error).problems.trimEnd());
  }
  return error;
}
