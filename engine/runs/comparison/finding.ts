import type { RerunFinding } from "@receipts/formats/engine/rerun-report.ts";

export type FindingCode =
  // Inputs
  | "changed-input"
  | "changed-link"
  | "changed-variable"
  | "deleted-withheld-input"
  | "missing-input"
  | "new-input"
  // Outputs
  | "changed-lines"
  | "changed-output"
  | "missing-output"
  | "new-output"
  | "stale-copy"
  | "unshowable-output"
  | "unwritable-copy"
  | "wrong-accepted-file"
  // The checkout
  | "converted-line-endings"
  | "lfs-pointer"
  // The execution
  | "denied-access"
  | "differs-in-isolation"
  | "execution-error"
  | "hidden-repository"
  | "unrepeatable"
  | "wrong-exit-code"
  // The machine
  | "changed-tool"
  | "inactive-virtualenv"
  | "missing-requirement"
  // The manifest entry
  | "broken-seal"
  | "moved-directory"
  | "must-add-again"
  | "unaccepted";

/** One reason for a run's verdict. Recognize it by its code, because its message may be reworded. */
export type Finding = RerunFinding & {
  readonly code: FindingCode;
  /** The lines below the message, such as standard error or a diff with its advice. They may be private. */
  readonly quotation?: string;
};

/** The part of a finding that says what is wrong. */
export type Diagnosis = Pick<Finding, "code" | "message">;

/** Creates a finding. Put the content of a file or stream in its `quotation`, since the message is never withheld. */
export function createFinding(
  code: FindingCode,
  part: Finding["part"],
  name: string,
  message: string,
): Finding {
  return { code, part, name, message, differences: [], differing: 0 };
}

/** Creates a finding from a caught error. One of several lines, such as a server's log, is a quotation as a whole. */
export function createErrorFinding(
  code: FindingCode,
  part: Finding["part"],
  name: string,
  error: string,
): Finding {
  if (!error.includes("\n")) return createFinding(code, part, name, error);
  return { ...createFinding(code, part, name, "reported an error"), quotation: error };
}

/** Indents lines for a quotation. */
export function quoteLines(lines: readonly string[]): string {
  return lines.map((line) => `    ${line}`).join("\n");
}

/** Replaces the quotation, if there is one, with a note such as `standard error is withheld`. */
export function withoutQuotation({ quotation, ...rest }: Finding, note: string): Finding {
  return quotation === undefined ? rest : { ...rest, message: `${rest.message} (${note})` };
}

/** Returns the message followed by the quotation. */
export function formatFullMessage({ message, quotation }: Finding): string {
  return quotation === undefined ? message : `${message}:\n${quotation}`;
}

/** Converts a finding for `receipts.rerun/1`, whose released schema rejects unknown fields. */
export function toRerunFinding(finding: Finding): RerunFinding {
  const { code: _code, quotation: _quotation, ...released } = finding;
  return { ...released, message: formatFullMessage(finding) };
}
