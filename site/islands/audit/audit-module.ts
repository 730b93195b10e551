import type { RerunnableRun } from "../rerun/rerun-plan.ts";

/** The interface of the published audit program, `audit.js`. A test checks that file against these types. */
export type AuditModule = {
  /** Returns a reader for the files of the site at a URL. */
  readonly addressPlace: (url: string, signal: AbortSignal) => PublishedSite;
  readonly audit: (site: PublishedSite, options: AuditOptions) => Promise<AuditModuleReport>;
  // Formats a report as plain text.
  auditText(report: AuditModuleReport): string;
  /** Parses the bytes of a manifest and returns its runs. */
  readonly manifestRows: (bytes: Uint8Array) => readonly AuditedRun[];
};

export type PublishedSite = {
  /** The URL of the site. */
  readonly address: string;
  readonly read: (name: string) => Promise<Uint8Array<ArrayBuffer> | undefined>;
};

type AuditOptions = {
  readonly skip?: (name: string) => boolean;
  readonly onFile?: (name: string, total: number) => void;
  /** The expected digest of the manifest. */
  readonly manifest?: string;
  /** The expected digest of `execution.json`, which also covers the HTML pages. */
  readonly execution?: string;
};

export type AuditModuleReport = {
  // The exit code of the audit.
  status: 0 | 1 | 2;
  // The URL of the audited site.
  place: string;
  runs: number;
  files: number;
  bytes: number;
  manifest: string | null;
  execution: string | null;
  // The number of files whose digests the manifest records.
  heldByManifest: number;
  // The numbers of pages that were read, and of figures that were compared with their outputs.
  pages: number;
  figures: number;
  // What the expected digests that the caller supplied cover.
  trusted: "nothing" | "manifest" | "every file";
  problems: AuditProblem[];
  // The things that the audit did not check. `gap` identifies each one, and `sentence` explains it in English.
  notChecked: { gap: string; sentence: string }[];
};

/**
 * A problem that the audit found in the file `name`, with an English message in `sentence`. The program's `--help`
 * lists the values of `kind`, and a later version may add more.
 */
export type AuditProblem = { kind: string; name: string; sentence: string };

export type AuditedRun = RerunnableRun & {
  readonly requires: readonly string[];
  readonly recorded?: { readonly historical: boolean };
};
