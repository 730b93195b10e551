import type { AuditReport, Problem, PublishedCopy } from "receipts/audit/standalone/index.ts";
import { rerun } from "../rerun/rerun.ts";
import { createRerunPlan } from "../rerun/rerun-plan.ts";
import type { runInWorker } from "../rerun/run-in-worker.ts";
import type { AuditedRun, AuditModule } from "./audit-module.ts";
import type { InputEdit } from "./input-editor.ts";
import type { TamperedFile } from "./tampered-file.ts";
import {
  checkRerun,
  checkServedFiles,
  type FileGroup,
  fileGroups,
  getUnavailableVerdict,
  isConclusive,
  isPageFile,
  type RerunVerdict,
  type ServedFilesResult,
} from "./verdicts.ts";

/**
 * The result of an audit. `files` is keyed by table row, which is a file group or a run id. `runs` is keyed by run id,
 * in manifest order.
 */
export type BrowserAuditResult = {
  readonly report: AuditReport;
  readonly manifestRuns: readonly AuditedRun[];
  readonly files: ReadonlyMap<string, ServedFilesResult>;
  readonly runs: ReadonlyMap<string, RerunVerdict>;
};

/** An audit that the reader stopped before every file was checked. It has no report. */
export type InterruptedAudit = {
  /** The differences in the files that had arrived. */
  readonly differences: readonly Problem[];
};

export type BrowserAuditOptions = {
  /** Whether to also check the pages and their scripts and styles. */
  readonly withPages: boolean;
  /** Whether to include the runs that need the database, which the page then has to load. */
  readonly withDatabase: boolean;
  /** The expected digest of the manifest, if the reader supplied one. */
  readonly manifest: string | undefined;
  /** The expected digest of `execution.json`, if the reader supplied one. */
  readonly execution: string | undefined;
  /** The reader's replacement for one input. */
  readonly edits: readonly InputEdit[];
  /** A published file that the reader changed on the page, to see the audit detect it. */
  readonly tampered: TamperedFile | undefined;
};

export type BrowserAuditContext = {
  readonly module: AuditModule;
  /** The absolute URL of the site, with a trailing slash. */
  readonly base: string;
  readonly limitMilliseconds: number;
  readonly signal: AbortSignal;
  readonly run: typeof runInWorker;
  readonly onManifest: (manifestRuns: readonly AuditedRun[], groups: readonly FileGroup[]) => void;
  readonly onProgress: (kind: "fileProgress" | "runProgress", done: number, total: number) => void;
  /** Is called when all downloads pause after HTTP 429. */
  readonly onPause: () => void;
  readonly onFiles: (files: ReadonlyMap<string, ServedFilesResult>) => void;
  readonly onRun: (manifestRun: AuditedRun, verdict: RerunVerdict) => void;
  /** Receives the result so far before each run, so all files have been checked and at least one run has not. */
  readonly onPartialResult: (result: BrowserAuditResult) => void;
};

const progressUpdatesMax = 50;

/**
 * Checks the published files against the checksum lists, then repeats every run that a browser can repeat. A file
 * that cannot be fetched is reported as a problem, and does not reject the promise.
 */
export async function runBrowserAudit(
  options: BrowserAuditOptions,
  context: BrowserAuditContext,
): Promise<BrowserAuditResult | InterruptedAudit> {
  const { module, base, signal } = context;
  // `addressPlace` opens the published site at a URL, and `manifestRows` parses the runs of a manifest.
  const served = module.addressPlace(base, signal, "", context.onPause);
  const site = withTamperedFile(served, options.tampered);
  const manifest = await site.read("deploy-manifest.json").catch(() => undefined);
  const manifestRuns = manifest === undefined ? [] : module.manifestRows(manifest);
  const groups = fileGroups.filter((group) => options.withPages || group !== "pages");
  context.onManifest(manifestRuns, groups);
  const ids = manifestRuns.map(({ id }) => id);
  const filesRead: string[] = [];
  const report = await module.audit(site, {
    ...(options.manifest === undefined ? {} : { manifest: options.manifest }),
    ...(options.execution === undefined ? {} : { execution: options.execution }),
    ...(options.withPages ? {} : { skip: isPageFile }),
    onFile: (name, total) => {
      if (signal.aborted) return;
      filesRead.push(name);
      // Redrawing the progress bar for each of a thousand files would slow down the audit.
      const shouldReport =
        filesRead.length % Math.ceil(total / progressUpdatesMax) === 0 ||
        filesRead.length === total;
      if (shouldReport) context.onProgress("fileProgress", filesRead.length, total);
    },
  });
  // Each cancelled download is reported as a problem. Before the first file, even the lists of digests may be incomplete.
  if (signal.aborted)
    return { differences: filesRead.length === 0 ? [] : report.problems.filter(isConclusive) };
  const files = checkServedFiles(
    report,
    [...filesRead, ...getUnreportedFiles(report, filesRead)],
    ids,
  );
  context.onFiles(files);
  const runs = new Map<string, RerunVerdict>();
  const result = { report, manifestRuns, files, runs };
  for (const manifestRun of manifestRuns) {
    context.onPartialResult(result);
    context.onProgress("runProgress", runs.size, manifestRuns.length);
    const verdict =
      getUnavailableVerdict(manifestRun, options.withDatabase) ??
      (await rerunAndCompare(manifestRun, options.edits, served, context));
    runs.set(manifestRun.id, verdict);
    context.onRun(manifestRun, verdict);
  }
  return result;
}

/** Wraps a site so that it returns the reader's modified text for one file. */
function withTamperedFile(site: PublishedCopy, tampered: TamperedFile | undefined): PublishedCopy {
  if (tampered === undefined) return site;
  const bytes = new TextEncoder().encode(tampered.text);
  return { ...site, read: async (name) => (name === tampered.name ? bytes : site.read(name)) };
}

/** Returns the manifest and checksum lists, which the audit reads first and does not report through `onFile`. */
function getUnreportedFiles(report: AuditReport, filesRead: readonly string[]): readonly string[] {
  if (report.manifest === null) return [];
  return ["deploy-manifest.json", "SHA256SUMS", "execution.json"].filter(
    (name) => !filesRead.includes(name),
  );
}

async function rerunAndCompare(
  manifestRun: AuditedRun,
  edits: readonly InputEdit[],
  served: PublishedCopy,
  context: BrowserAuditContext,
): Promise<RerunVerdict> {
  const plan = createRerunPlan(manifestRun, context.base);
  // A manifest lists the input files of a run under the key `materials`.
  const used = manifestRun.materials.flatMap(({ name }, index) =>
    edits.filter(({ path }) => path === name).map((edit) => ({ ...edit, index })),
  );
  const result = await rerun(plan, {
    limitMilliseconds: context.limitMilliseconds,
    onStage: () => {},
    run: context.run,
    async download(url) {
      const bytes = await served.read(url.slice(context.base.length));
      if (bytes === undefined) throw new Error(`${url}: 404`);
      return bytes;
    },
    signal: context.signal,
    inputOverrides: new Map(used.map(({ index, text }) => [plan.inputs[index]?.name ?? "", text])),
  });
  const verdict = checkRerun(plan, result);
  const path = used.map((edit) => edit.path).join(", ");
  return used.length === 0 || verdict.mark === "unknown"
    ? verdict
    : { mark: "edited", result, path, isSame: verdict.mark === "good" };
}
