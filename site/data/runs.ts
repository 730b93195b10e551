import { decodeManifest, type Run, type Verdict } from "@receipts/formats/engine/manifest.ts";
import { type Finding, rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import {
  decodeSandboxes,
  type Sandbox,
  sandboxesName,
} from "@receipts/formats/engine/sandboxes.ts";
import { fault } from "./fault.ts";
import { repositoryText } from "./repository.ts";

/** A row of the manifest, with its verdict from the rerun before this build. */
export type ShownRun = {
  readonly run: Run;
  readonly verdict: Verdict;
  readonly findings: readonly Finding[];
};

/** Caches the decoded runs for as long as their source texts stay the same. */
let read: { readonly texts: readonly string[]; readonly runs: readonly ShownRun[] } | undefined;

/** Returns every run, in the manifest's order. */
export function shownRuns(): readonly ShownRun[] {
  const texts = [required("deploy-manifest.json"), required("artifacts/rerun.json")] as const;
  if (read?.texts.every((text, at) => text === texts[at]) !== true) {
    read = { texts, runs: decodedRuns(...texts) };
  }
  return read.runs;
}

function decodedRuns(manifestText: string, reportText: string): readonly ShownRun[] {
  const manifest = decodeManifest(manifestText);
  const report = rerunReportSchema.parse(JSON.parse(reportText));
  return manifest.runs.map((run) => {
    const row = report.runs.find(({ id }) => id === run.id);
    return { run, verdict: row?.verdict ?? "unavailable", findings: row?.findings ?? [] };
  });
}

/** Returns the run called `id`. Stops the build where a page names one that is not in the manifest. */
export function runNamed(id: string, where?: string): ShownRun {
  const runs = shownRuns();
  const found = runs.find(({ run }) => run.id === id);
  if (found !== undefined) return found;
  return fault(
    where,
    `no run is called "${id}". The manifest has: ${runs.map(({ run }) => run.id).join(", ")}`,
  );
}

/** Returns the sandbox in which a run was executed for this build; undefined if it was not executed. */
export function sandboxOf({ id }: Run): Sandbox | undefined {
  return decodeSandboxes(repositoryText(`artifacts/${sandboxesName}`)).get(id);
}

/** Returns whether all of these runs were executed for this build. Otherwise a page must not say that they ran. */
export function wereExecuted(...ids: readonly string[]): boolean {
  return ids.every((id) => runNamed(id).verdict !== "unavailable");
}

function required(path: string): string {
  const text = repositoryText(path);
  if (text === undefined) {
    throw new Error(`${path} is missing: the pages show what a rerun wrote, so rerun first`);
  }
  return text;
}
