import { withoutGenerated } from "../admission/admit.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import { FaultError } from "../program/fault.ts";
import { faultText } from "../program/fault-text.ts";
import { tooLarge } from "../program/findings.ts";
import { AdmissionError, type AdmissionErrorCode } from "./error.ts";

/** What locates a fault: the source texts by path, and the path of the batch. */
type Inputs = { readonly texts?: ReadonlyMap<string, string>; readonly path?: string };

/** Converts an error that the user's program or input caused. Returns any other error unchanged. */
export function asAdmissionError(
  error: unknown,
  { texts = new Map(), path = "" }: Inputs,
  code: AdmissionErrorCode,
): unknown {
  if (error instanceof FaultError) {
    const text = faultText(withoutGenerated(error.fault), path, texts);
    return new AdmissionError(code, text.trimEnd());
  }
  if (error instanceof EvaluationLimit) {
    return new AdmissionError(code, tooLarge(error).problems.trimEnd());
  }
  return error;
}
