import { complain } from "@receipts/command-line/terminal.ts";
import { CannotRun } from "@receipts/command-line/world.ts";
import { auditFurther } from "../audit/audit-further.ts";
import { auditText, placeOf, trustedDigests } from "../audit/standalone/index.ts";
import { providedByProject } from "../runs/provided-by-project.ts";

export type AuditOptions = {
  readonly rerun: boolean;
  readonly manifest: string | undefined;
  readonly execution: string | undefined;
  readonly format: "text" | "json";
};

/** Checks a published folder or address, prints what it found, and returns the exit status. */
export async function audit(typed: string, options: AuditOptions): Promise<number> {
  const { rerun, format } = options;
  const digests = trustedDigests(options);
  if (typeof digests === "string") throw new CannotRun(`audit: ${digests}`);
  const report = await auditFurther(await placeOf(typed), {
    provided: await providedByProject(),
    checks: [],
    rerun,
    digests,
    signatures: undefined,
    tell: complain,
  });
  const json = `${JSON.stringify(report, null, 2)}\n`;
  process.stdout.write(format === "json" ? json : auditText(report));
  return report.status;
}
