import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import { FaultError } from "../program/fault.ts";
import { faultText } from "../program/fault-text.ts";
import { tooLarge } from "../program/findings.ts";
import { AdmissionError, type AdmissionErrorCode } from "./error.ts";

/** Converts an error that the user's program or input caused. Returns any other error unchanged. */
export function asAdmissionError(
  error: unknown,
  texts: ReadonlyMap<string, string>,
  code: AdmissionErrorCode,
): unknown {
  if (error instanceof FaultError) {
    return new AdmissionError(code, faultText(error.fault, "operation", texts).trimEnd());
  }
  if (error instanceof EvaluationLimit) {
    return new AdmissionError(code, tooLarge(error).problems.trimEnd());
  }
  return error;
}
