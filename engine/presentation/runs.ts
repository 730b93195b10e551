import { decodeManifest, type Run, type Verdict } from "@receipts/formats/engine/manifest.ts";
import { type RerunFinding, rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { failBuild } from "./fail-build.ts";

/** A run (a command listed in the manifest), with the outcome of the rerun that preceded this build. */
export type PublishedRun = {
  readonly run: Run;
  readonly verdict: Verdict;
  /** The discrepancies that the rerun found, such as an output that differs from the accepted one. */
  readonly findings: readonly RerunFinding[];
};

/** Returns the text of a file, given its path from the project root, or undefined if it does not exist. */
type ReadText = (path: string) => string | undefined;

/**
 * Creates a function that returns every run, in manifest order. Every page calls it, so it decodes the files again
 * only when their text has changed.
 */
export function createRunsReader(read: ReadText): () => readonly PublishedRun[] {
  let cached:
    | { readonly texts: readonly string[]; readonly runs: readonly PublishedRun[] }
    | undefined;
  return () => {
    const texts = [
      readRequired(read, "deploy-manifest.json"),
      readRequired(read, "artifacts/rerun.json"),
    ] as const;
    if (cached?.texts.every((text, index) => text === texts[index]) !== true) {
      cached = { texts, runs: decodeRuns(...texts) };
    }
    return cached.runs;
  };
}

/** Returns whether this build executed a run. If not, its pages show the accepted result and must not claim that it ran. */
export function wasExecuted({ run, verdict }: Pick<PublishedRun, "run" | "verdict">): boolean {
  return verdict !== "unavailable" && !run.recorded;
}

/** Returns the names of a recorded run's inputs and variables that have changed, appeared or disappeared since. */
export function listChangedInputs({ run, findings }: PublishedRun): readonly string[] {
  if (!run.recorded) return [];
  return findings.filter(({ part }) => part === "material").map(({ name }) => name);
}

/** What a reader must know about a recorded run that a figure comes from. */
export type RecordingSummary = {
  readonly run: string;
  readonly date?: string | undefined;
  /** The number of inputs that have changed since. Undefined if this build has not compared them. */
  readonly changedCount?: number | undefined;
  /** The names of the published outputs. */
  readonly outputs: readonly string[];
};

/** `withheldPaths` are the paths, in `artifacts/`, of the outputs that are not published. */
export function summarizeRecording(
  published: PublishedRun,
  withheldPaths: readonly string[],
): RecordingSummary {
  const { run, verdict } = published;
  const changedCount = listChangedInputs(published).length;
  return {
    run: run.id,
    date: run.recorded?.date,
    changedCount: verdict === "recorded" || changedCount > 0 ? changedCount : undefined,
    outputs: run.products
      .map(({ name }) => name)
      .filter((name) => !withheldPaths.includes(`artifacts/${run.id}/${name}`)),
  };
}

/** Returns the run with this id. Fails the build if the manifest has no such run. */
export function findRunOrFail(
  runs: readonly PublishedRun[],
  id: string,
  usage?: string,
): PublishedRun {
  const match = runs.find(({ run }) => run.id === id);
  if (match !== undefined) return match;
  return failBuild(
    usage,
    `unknown run "${id}". Runs in the manifest: ${runs.map(({ run }) => run.id).join(", ")}`,
  );
}

/**
 * Returns the path of an input (an entry of `materials`). This is its own name or, if the run named by `from` writes
 * it, a path in `artifacts/`.
 */
export function getInputPath(
  runs: readonly Run[],
  { name, from }: Run["materials"][number],
): string {
  const producer = runs.find(({ id }) => id === from);
  if (producer === undefined) return name;
  return `artifacts/${from}/${producer.directory === "." ? name : name.slice(producer.directory.length + 1)}`;
}

function decodeRuns(manifestText: string, reportText: string): readonly PublishedRun[] {
  const manifest = decodeManifest(manifestText);
  const report = rerunReportSchema.parse(JSON.parse(reportText));
  return manifest.runs.map((run) => {
    const entry = report.runs.find(({ id }) => id === run.id);
    // The report can be older than a run's conversion.
    const isOutdated = entry?.verdict === (run.recorded ? "good" : "recorded");
    if (entry === undefined || isOutdated) return { run, verdict: "unavailable", findings: [] };
    return { run, verdict: entry.verdict, findings: entry.findings };
  });
}

function readRequired(read: ReadText, path: string): string {
  const text = read(path);
  if (text === undefined) {
    throw new Error(`${path} is missing. Run \`npx --no -- receipts rerun\` to create it.`);
  }
  return text;
}
