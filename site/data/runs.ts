import { decodeManifest, type Run, type Verdict } from "@receipts/formats/engine/manifest.ts";
import { type RerunFinding, rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import {
  decodeSandboxes,
  type Sandbox,
  sandboxesFileName,
} from "@receipts/formats/engine/sandboxes.ts";
import { failBuild } from "./fail-build.ts";
import { readRepositoryFile } from "./repository.ts";

/** A run from the manifest, with the verdict of the rerun that preceded this build. */
export type RunView = {
  readonly run: Run;
  readonly verdict: Verdict;
  /** The differences between the rerun and the accepted result. */
  readonly findings: readonly RerunFinding[];
};

/** Caches the decoded runs for as long as their source texts stay the same. */
let cached: { readonly texts: readonly string[]; readonly runs: readonly RunView[] } | undefined;

/** Returns every run, in the manifest's order. */
export function getRuns(): readonly RunView[] {
  const texts = [
    readRequired("deploy-manifest.json"),
    readRequired("artifacts/rerun.json"),
  ] as const;
  if (cached?.texts.every((text, index) => text === texts[index]) !== true) {
    cached = { texts, runs: decodeRuns(...texts) };
  }
  return cached.runs;
}

function decodeRuns(manifestText: string, reportText: string): readonly RunView[] {
  const manifest = decodeManifest(manifestText);
  const report = rerunReportSchema.parse(JSON.parse(reportText));
  return manifest.runs.map((run) => {
    const entry = report.runs.find(({ id }) => id === run.id);
    return { run, verdict: entry?.verdict ?? "unavailable", findings: entry?.findings ?? [] };
  });
}

/** Returns the run with this id. Fails the build if the manifest has no such run. */
export function getRun(id: string, location?: string): RunView {
  const runs = getRuns();
  const match = runs.find(({ run }) => run.id === id);
  if (match !== undefined) return match;
  return failBuild(
    location,
    `no run is called "${id}". The manifest has: ${runs.map(({ run }) => run.id).join(", ")}`,
  );
}

/** Returns the sandbox in which a run was executed for this build, or undefined if it was not executed. */
export function getRunSandbox({ id }: Run): Sandbox | undefined {
  return decodeSandboxes(readRepositoryFile(`artifacts/${sandboxesFileName}`)).get(id);
}

/** Returns whether all of these runs were executed for this build. If not, a page must not claim that they ran. */
export function wereExecuted(...ids: readonly string[]): boolean {
  return ids.every((id) => getRun(id).verdict !== "unavailable");
}

function readRequired(path: string): string {
  const text = readRepositoryFile(path);
  if (text === undefined) {
    throw new Error(`${path} is missing: the pages show what a rerun wrote, so rerun first`);
  }
  return text;
}
