import type { CommandContext } from "@receipts/command-line/context.ts";
import { formatCertificateResult } from "../certificate/format-result.ts";
import { tryVerifyCertificate } from "../certificate/try-verify.ts";
import { readText } from "./sources.ts";
import { reportErrors } from "./task-result.ts";

/** Verifies a result without trusting the solver that produced it, and returns the exit status. */
export function runVerifyCommand(
  { file }: { readonly file: string },
  context: Pick<CommandContext, "files" | "out" | "error">,
): 0 | 1 | 2 {
  const read = readText(context.files, file);
  if (!read.ok) return reportErrors(context, [read.error]);
  const verification = tryVerifyCertificate(read.value.text);
  if (!verification.ok) return reportErrors(context, [`${file}: ${verification.error}`]);
  context.out(formatCertificateResult(verification.value));
  return verification.value.ok ? 0 : 1;
}
