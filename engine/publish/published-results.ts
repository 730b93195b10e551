import { findWithheldFiles, type WithheldFiles } from "../privacy/withheld-files.ts";
import { root } from "../project.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";

type Results = Pick<RerunResult, "executions" | "unavailable" | "after">;

/** The part of a rerun that is published, and the files of `after` that are not. */
export type PublishedResults = Results & { readonly withheld: WithheldFiles };

/** Adds the files that are withheld now. Call it after a site is built, because an ignore rule may change meanwhile. */
export function withWithheldFiles<Rerun extends Results>(rerun: Rerun): Rerun & PublishedResults {
  return { ...rerun, withheld: findWithheldFiles(rerun.after.runs, root) };
}
