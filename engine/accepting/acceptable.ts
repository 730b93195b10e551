import type { Judged } from "../runs/compare.ts";
import type { Rerun } from "../runs/rerun-all.ts";
import { withInstalledTools } from "../runs/tools.ts";

/**
 * Splits a rerun into the part to accept and the runs that cannot be accepted: those that failed, and those
 * that are new or changed but could not be executed. A rejected run keeps its manifest entry; an executed one
 * gets the installed tool versions.
 */
export function acceptable(done: Rerun): {
  readonly accepted: Rerun;
  readonly rejected: readonly Judged[];
} {
  const isRejected = ({ row, verdict }: Judged) =>
    verdict === "fail" || (verdict !== "unavailable" && !done.executions.has(row.id));
  const judged = done.judged.filter((each) => !isRejected(each));
  const rows = new Map(judged.map(({ row }) => [row.id, row]));
  const executions = new Map([...done.executions].filter(([id]) => rows.has(id)));
  const runs = done.before.runs.map((run) => {
    const row = executions.has(run.id) ? rows.get(run.id) : undefined;
    return row === undefined ? run : withInstalledTools(row);
  });
  return {
    accepted: { ...done, judged, executions, after: { ...done.after, runs } },
    rejected: done.judged.filter(isRejected),
  };
}
