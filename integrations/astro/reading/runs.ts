import { decodeManifest, type Run, type Verdict } from "@receipts/formats/engine/manifest.ts";
import { type Finding, rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { fault } from "./fault.ts";

/** A row of the manifest, with its verdict from the rerun before this build. */
export type ShownRun = {
  readonly run: Run;
  readonly verdict: Verdict;
  readonly findings: readonly Finding[];
};

/** Returns the text of a file by its path from the project's top folder; undefined when there is none. */
type ReadText = (path: string) => string | undefined;

/**
 * Returns what gives every run, in the manifest's order. Each page asks; the texts are decoded again only when
 * they have changed.
 */
export function runsReader(read: ReadText): () => readonly ShownRun[] {
  let last: { readonly texts: readonly string[]; readonly runs: readonly ShownRun[] } | undefined;
  return () => {
    const texts = [
      required(read, "deploy-manifest.json"),
      required(read, "artifacts/rerun.json"),
    ] as const;
    if (last?.texts.every((text, at) => text === texts[at]) !== true) {
      last = { texts, runs: decodedRuns(...texts) };
    }
    return last.runs;
  };
}

/** Returns the run called `id`. Stops the build where a page names one that is not in the manifest. */
export function namedRun(runs: readonly ShownRun[], id: string, where?: string): ShownRun {
  const found = runs.find(({ run }) => run.id === id);
  if (found !== undefined) return found;
  return fault(
    where,
    `unknown run "${id}". Runs in the manifest: ${runs.map(({ run }) => run.id).join(", ")}`,
  );
}

/** Returns where an input is: at its name, or in `artifacts/` if another run writes it. */
export function inputPath(runs: readonly Run[], { name, from }: Run["materials"][number]): string {
  const producer = runs.find(({ id }) => id === from);
  if (producer === undefined) return name;
  return `artifacts/${from}/${producer.directory === "." ? name : name.slice(producer.directory.length + 1)}`;
}

function decodedRuns(manifestText: string, reportText: string): readonly ShownRun[] {
  const manifest = decodeManifest(manifestText);
  const report = rerunReportSchema.parse(JSON.parse(reportText));
  return manifest.runs.map((run) => {
    const row = report.runs.find(({ id }) => id === run.id);
    return { run, verdict: row?.verdict ?? "unknown", findings: row?.findings ?? [] };
  });
}

function required(read: ReadText, path: string): string {
  const text = read(path);
  if (text === undefined) {
    throw new Error(`${path} is missing. Run \`npx --no -- receipts rerun\` to create it.`);
  }
  return text;
}
