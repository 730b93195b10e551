import { formatNewWithheldFiles } from "../privacy/new-files.ts";
import { findEntryChanges } from "../runs/comparison/entry-changes.ts";
import { formatFindings } from "../runs/report/report.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";

/** Names the files that a recorded run gains or loses, which its findings do not, and the new withheld files of any run. */
export function formatNewFiles({ comparisons, executions, before }: RerunResult): string[] {
  const entries = new Map(before.runs.map((entry) => [entry.id, entry]));
  return comparisons.flatMap((comparison) => {
    const { run } = comparison;
    const entry = entries.get(run.id);
    if (entry === undefined || !executions.has(run.id)) return [];
    const findings = run.recorded ? findEntryChanges(entry, run) : [];
    const changes = `\n${formatFindings({ ...comparison, findings }, "changed")}`;
    return [...(findings.length > 0 ? [changes] : []), ...formatNewWithheldFiles(run, entry)];
  });
}
