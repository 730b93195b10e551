import { rerun } from "../rerun/rerun.ts";
import { planOf } from "../rerun/rerun-plan.ts";
import type { runInWorker } from "../rerun/run-in-worker.ts";
import type { AuditModule, AuditPlace, AuditReport, ManifestRow } from "./audit-module.ts";
import type { ForgedFile } from "./forged-file.ts";
import type { OwnEdit } from "./own-edit.ts";
import {
  type FileGroup,
  fileGroups,
  isPageFile,
  judgeRun,
  type RunVerdict,
  type ServedFiles,
  servedFiles,
  unavailableBecause,
} from "./rows.ts";

/** All that a check found; `files` by group and run id, `runs` by run id, in the manifest's order. */
export type Checked = {
  readonly report: AuditReport;
  readonly rows: readonly ManifestRow[];
  readonly files: ReadonlyMap<string, ServedFiles>;
  readonly runs: ReadonlyMap<string, RunVerdict>;
};

export type CheckOptions = {
  /** Pages, their scripts and styles too. */
  readonly withPages: boolean;
  /** Runs that need the database, which the page then loads. */
  readonly withDatabase: boolean;
  /** The digest that the manifest must have, if the reader has one. */
  readonly manifest: string | undefined;
  /** The digest that `execution.json` must have, likewise. */
  readonly execution: string | undefined;
  /** A reader's own text in the place of an input. */
  readonly edit: OwnEdit | undefined;
  /** A published file that the reader changed on the page, to see it found. */
  readonly forged: ForgedFile | undefined;
};

export type CheckTools = {
  readonly module: AuditModule;
  /** The absolute address of the site, ending in a slash. */
  readonly base: string;
  readonly limitMilliseconds: number;
  readonly stopped: AbortSignal;
  readonly run: typeof runInWorker;
  readonly onRows: (rows: readonly ManifestRow[], groups: readonly FileGroup[]) => void;
  readonly onProgress: (kind: "fileProgress" | "runProgress", done: number, total: number) => void;
  readonly onFiles: (files: ReadonlyMap<string, ServedFiles>) => void;
  readonly onRun: (row: ManifestRow, verdict: RunVerdict) => void;
};

const meterSteps = 50;

/**
 * Checks every published file against the lists, then repeats every run that a browser can repeat. Reports
 * unreachable files as problems instead of rejecting.
 */
export async function checkAll(options: CheckOptions, tools: CheckTools): Promise<Checked> {
  const { module, base, stopped } = tools;
  const place = withForged(module.addressPlace(base, stopped), options.forged);
  const manifest = await place.read("deploy-manifest.json").catch(() => undefined);
  const rows = manifest === undefined ? [] : module.manifestRows(manifest);
  const groups = fileGroups.filter((group) => options.withPages || group !== "pages");
  tools.onRows(rows, groups);
  const ids = rows.map(({ id }) => id);
  const read: string[] = [];
  const report = await module.audit(place, {
    ...(options.manifest === undefined ? {} : { manifest: options.manifest }),
    ...(options.execution === undefined ? {} : { execution: options.execution }),
    ...(options.withPages ? {} : { skip: isPageFile }),
    onFile: (name, of) => {
      read.push(name);
      // Drawing the meter for each of a thousand files would slow the reading down.
      const isShown = read.length % Math.ceil(of / meterSteps) === 0 || read.length === of;
      if (isShown) tools.onProgress("fileProgress", read.length, of);
    },
  });
  const files = servedFiles(report, [...read, ...alwaysRead(report, read)], ids);
  tools.onFiles(files);
  const runs = new Map<string, RunVerdict>();
  for (const row of rows) {
    tools.onProgress("runProgress", runs.size, rows.length);
    const verdict =
      unavailableBecause(row, options.withDatabase) ?? (await repeat(row, options.edit, tools));
    runs.set(row.id, verdict);
    tools.onRun(row, verdict);
  }
  return { report, rows, files, runs };
}

/** Wraps a place so that it returns the reader's forged text for one file. */
function withForged(place: AuditPlace, forged: ForgedFile | undefined): AuditPlace {
  if (forged === undefined) return place;
  const bytes = new TextEncoder().encode(forged.text);
  return { ...place, read: async (name) => (name === forged.name ? bytes : place.read(name)) };
}

/** Returns the lists that the audit reads first, without reporting them through `onFile`. */
function alwaysRead(report: AuditReport, read: readonly string[]): readonly string[] {
  if (report.manifest === null) return [];
  return ["deploy-manifest.json", "SHA256SUMS", "execution.json"].filter(
    (name) => !read.includes(name),
  );
}

async function repeat(
  row: ManifestRow,
  edit: OwnEdit | undefined,
  tools: CheckTools,
): Promise<RunVerdict> {
  const plan = planOf(row, tools.base);
  const at = row.materials.findIndex(({ name }) => name === edit?.path);
  const edited = plan.inputs[at]?.name;
  const result = await rerun(plan, {
    limitMilliseconds: tools.limitMilliseconds,
    onStage: () => {},
    run: tools.run,
    stopped: tools.stopped,
    ...(edited === undefined || edit === undefined
      ? {}
      : { instead: new Map([[edited, edit.text]]) }),
  });
  const verdict = judgeRun(plan, result);
  return edited === undefined || verdict.mark === "unknown" || edit === undefined
    ? verdict
    : { mark: "edited", result, path: edit.path, isSame: verdict.mark === "good" };
}
