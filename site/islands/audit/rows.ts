import type { RerunResult } from "../rerun/rerun.ts";
import type { RerunPlan } from "../rerun/rerun-plan.ts";
import type { AuditProblem, AuditReport, ManifestRow } from "./audit-module.ts";

/** The verdict on a row, on its files or on its rerun. */
export type Mark = "good" | "bad" | "unknown" | "unavailable" | "edited";

/** Files that belong to no single run, by what they are. */
export const fileGroups = ["lists", "sources", "schemas", "pages"] as const;

export type FileGroup = (typeof fileGroups)[number];

/** The files of one row as the host serves them. */
export type ServedFiles = {
  readonly mark: Mark;
  readonly read: number;
  readonly problems: readonly AuditProblem[];
};

/** Whether a program gave here what the manifest says. */
export type RunVerdict =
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
      /** Inputs that the host does not serve as the manifest has them. */
      readonly otherInputs: readonly string[];
    }
  | { readonly mark: "unavailable"; readonly needs: "server" | "program" | "database" };

/** Returns the verdict on the files of each group and run. `read` names the files that the audit read. */
export function servedFiles(
  report: AuditReport,
  read: readonly string[],
  ids: readonly string[],
): ReadonlyMap<string, ServedFiles> {
  const keys: readonly string[] = [...fileGroups, ...ids];
  const byRow = Map.groupBy(read, (name) => rowOfFile(name, ids));
  return new Map(
    keys.map((key) => {
      const problems = report.problems.filter(({ name }) => rowOfFile(name, ids) === key);
      const count = byRow.get(key)?.length ?? 0;
      return [key, { mark: filesMark(problems, count), read: count, problems }];
    }),
  );
}

/** Returns the row that a published file belongs to: a run's id, or a group. */
function rowOfFile(name: string, ids: readonly string[]): string {
  if (name.startsWith("sources/")) return "sources";
  if (name.startsWith("schemas/")) return "schemas";
  if (name.startsWith("artifacts/")) {
    const [owner] = ids
      .filter((id) => name.startsWith(`artifacts/${id}/`))
      .toSorted((left, right) => right.length - left.length);
    return owner ?? "lists";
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

/** Problems that leave open whether a file was changed. */
const unproven: ReadonlySet<string> = new Set(["missing", "could not check"]);

function filesMark(problems: readonly AuditProblem[], read: number): Mark {
  if (problems.some(({ kind }) => !unproven.has(kind))) return "bad";
  return problems.length > 0 || read === 0 ? "unknown" : "good";
}

/**
 * Returns why the browser will not repeat a run, or undefined if it will. `withDatabase` means that the
 * reader agreed to download PostgreSQL.
 */
export function unavailableBecause(
  row: ManifestRow,
  withDatabase: boolean,
): RunVerdict | undefined {
  if (row.requires.length > 0) return { mark: "unavailable", needs: "server" };
  if (row.worker === undefined) return { mark: "unavailable", needs: "program" };
  if (row.worker === "ledger" && !withDatabase) return { mark: "unavailable", needs: "database" };
  return undefined;
}

/**
 * Judges a rerun against the manifest's digests, not against the served artifacts, which the file check
 * covers. Returns "unknown" if the served inputs differ from the manifest.
 */
export function judgeRun(plan: RerunPlan, result: RerunResult): RunVerdict {
  if (result.tag === "unknown") return { mark: "unknown", result, otherInputs: [] };
  const { report } = result;
  const inputs = new Set(plan.inputs.map(({ name }) => name));
  const otherInputs = report.servedOtherwise
    .map(({ file }) => file.name)
    .filter((name) => inputs.has(name));
  if (otherInputs.length > 0) return { mark: "unknown", result, otherInputs };
  const expected = new Map(plan.products.map(({ name, sha256 }) => [name, sha256]));
  const isAsExpected =
    report.exitCode === plan.exitCode &&
    report.missing.length === 0 &&
    report.comparisons.every(
      (comparison) =>
        (comparison.verdict === "good" ? comparison.sha256 : comparison.here) ===
        expected.get(comparison.name),
    );
  return isAsExpected ? { mark: "good" } : { mark: "bad", result };
}

/** Returns whether a run could be rerun in the browser, but the reader has not included the database. */
export function isSkipped(verdict: RunVerdict): boolean {
  return verdict.mark === "unavailable" && verdict.needs === "database";
}

/** Returns the most severe of the marks. */
export function worst(marks: readonly Mark[]): Mark {
  const order: readonly Mark[] = ["bad", "unknown", "edited", "good", "unavailable"];
  return order.find((mark) => marks.includes(mark)) ?? "unknown";
}
