import type { AuditReport, Problem } from "receipts/audit/standalone/index.ts";
import type { RerunResult } from "../rerun/rerun.ts";
import type { RerunPlan } from "../rerun/rerun-plan.ts";
import type { AuditedRun } from "./audit-module.ts";

/**
 * The verdict on the files or the rerun in one row of the audit table: "good" if they match the manifest, "bad" if
 * they differ, "unknown" if the check was inconclusive, "unavailable" if the browser did not repeat the run, and
 * "edited" if the reader changed an input.
 */
export type AuditMark = "good" | "bad" | "unknown" | "unavailable" | "edited";

/**
 * The categories of files that belong to no single run. `lists` covers the manifest, the checksum lists and any other
 * remaining files.
 */
export const fileGroups = ["lists", "sources", "schemas", "pages"] as const;

export type FileGroup = (typeof fileGroups)[number];

/** The result of checking the served files of one table row. */
export type ServedFilesResult = {
  readonly mark: AuditMark;
  readonly readCount: number;
  readonly problems: readonly Problem[];
};

/** Whether a rerun in the browser produced the outputs that the manifest records. */
export type RerunVerdict =
  | { readonly mark: "good" }
  | { readonly mark: "bad"; readonly result: RerunResult }
  | {
      /** The reader changed an input, so the comparison says nothing about the published result. */
      readonly mark: "edited";
      readonly result: RerunResult;
      readonly path: string;
      readonly isSame: boolean;
    }
  | {
      readonly mark: "unknown";
      readonly result: RerunResult;
      /** The inputs whose served content differs from the manifest. */
      readonly mismatchedInputs: readonly string[];
    }
  | { readonly mark: "unavailable"; readonly needs: "server" | "program" | "database" | "author" };

/** Returns the verdict on the files of each file group and each run. `filesRead` names the files that the audit read. */
export function checkServedFiles(
  report: AuditReport,
  filesRead: readonly string[],
  runIds: readonly string[],
): ReadonlyMap<string, ServedFilesResult> {
  const keys: readonly string[] = [...fileGroups, ...runIds.map(getRunKey)];
  const filesByRow = Map.groupBy(filesRead, (name) => getRowKey(name, runIds));
  return new Map(
    keys.map((key) => {
      const problems = report.problems.filter(({ name }) => getRowKey(name, runIds) === key);
      const count = filesByRow.get(key)?.length ?? 0;
      return [key, { mark: getFilesMark(problems, count), readCount: count, problems }];
    }),
  );
}

/** Returns the key of a run's row, which differs from that of a group with the same name. */
export function getRunKey(id: string): string {
  return fileGroups.some((group) => group === id) ? `run:${id}` : id;
}

/** Returns the row that a published file belongs to: a run's id, or a group. */
function getRowKey(name: string, runIds: readonly string[]): string {
  if (name.startsWith("sources/")) return "sources";
  if (name.startsWith("schemas/")) return "schemas";
  if (name.startsWith("artifacts/")) {
    const [owner] = runIds
      .filter((id) => name.startsWith(`artifacts/${id}/`))
      .toSorted((left, right) => right.length - left.length);
    return owner === undefined ? "lists" : getRunKey(owner);
  }
  return isPageFile(name) ? "pages" : "lists";
}

/** Returns whether a file is a page or one of its assets. */
export function isPageFile(name: string): boolean {
  if (name === "audit.js") return false;
  return (
    (name.includes("/") || /\.(html|css|js|svg|png|ico|xml|txt|woff2|webmanifest)$/.test(name)) &&
    !/^(artifacts|sources|schemas|attestations)\//.test(name)
  );
}

/** The kinds of problem that leave it unknown whether a file was changed. */
const inconclusiveKinds: ReadonlySet<string> = new Set(["missing", "web page", "could not check"]);

/** Returns whether a problem shows that the site differs from what was published. */
export function isConclusive({ kind }: Problem): boolean {
  return !inconclusiveKinds.has(kind);
}

function getFilesMark(problems: readonly Problem[], readCount: number): AuditMark {
  if (problems.some(isConclusive)) return "bad";
  return problems.length > 0 || readCount === 0 ? "unknown" : "good";
}

/**
 * Returns the "unavailable" verdict for a run that the browser will not repeat, or undefined if it will repeat the
 * run. `withDatabase` means that the reader has not excluded the ledger runs.
 */
export function getUnavailableVerdict(
  run: AuditedRun,
  withDatabase: boolean,
): RerunVerdict | undefined {
  if (run.recorded) return { mark: "unavailable", needs: "author" };
  if (run.requires.length > 0) return { mark: "unavailable", needs: "server" };
  if (run.worker === undefined) return { mark: "unavailable", needs: "program" };
  if (run.worker === "ledger" && !withDatabase) return { mark: "unavailable", needs: "database" };
  return undefined;
}

/**
 * Compares a rerun with the manifest's digests, not with the served artifacts, which the file check covers. Returns
 * "unknown" if the served inputs differ from the manifest.
 */
export function checkRerun(plan: RerunPlan, result: RerunResult): RerunVerdict {
  if (!result.ok) return { mark: "unknown", result, mismatchedInputs: [] };
  const report = result.value;
  const inputs = new Set(plan.inputs.map(({ name }) => name));
  // `servedOtherwise` lists the files whose served content differs from what the build produced.
  const mismatchedInputs = report.servedOtherwise
    .map(({ file }) => file.name)
    .filter((name) => inputs.has(name));
  if (mismatchedInputs.length > 0) return { mark: "unknown", result, mismatchedInputs };
  const expected = new Map(plan.outputs.map(({ name, sha256 }) => [name, sha256]));
  const isAsExpected =
    report.exitCode === plan.exitCode &&
    report.missing.length === 0 &&
    // For a file that differs from the served one, `here` is the digest of the rerun's output.
    report.comparisons.every(
      (comparison) =>
        (comparison.verdict === "good" ? comparison.sha256 : comparison.here) ===
        expected.get(comparison.name),
    );
  return isAsExpected ? { mark: "good" } : { mark: "bad", result };
}

/** Returns whether a run could be rerun in the browser, but the reader has excluded the ledger runs. */
export function isSkipped(verdict: RerunVerdict): boolean {
  return verdict.mark === "unavailable" && verdict.needs === "database";
}

/** Returns the most severe of the marks. */
export function getWorstMark(marks: readonly AuditMark[]): AuditMark {
  const bySeverity: readonly AuditMark[] = ["bad", "unknown", "edited", "good", "unavailable"];
  return bySeverity.find((mark) => marks.includes(mark)) ?? "unknown";
}
