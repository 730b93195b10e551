import type { RerunnableRun } from "../rerun/rerun-plan.ts";

/**
 * The interface of the published `audit.js`: `addressPlace` opens the site at a URL, and `manifestRows` parses the
 * runs in a manifest. A test checks the file against these types.
 */
export type AuditModule = {
  readonly addressPlace: (url: string, signal: AbortSignal) => PublishedSite;
  readonly audit: (site: PublishedSite, options: AuditOptions) => Promise<AuditModuleReport>;
  auditText(report: AuditModuleReport): string;
  readonly manifestRows: (bytes: Uint8Array) => readonly AuditedRun[];
};

export type PublishedSite = {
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
  status: 0 | 1 | 2;
  place: string;
  runs: number;
  files: number;
  bytes: number;
  manifest: string | null;
  execution: string | null;
  heldByManifest: number;
  trusted: "nothing" | "manifest" | "every file";
  problems: AuditProblem[];
  notChecked: { gap: string; sentence: string }[];
};

/** A problem that the audit found. The program's `--help` lists the values of `kind`, and a later version may add more. */
export type AuditProblem = { kind: string; name: string; sentence: string };

export type AuditedRun = RerunnableRun & { readonly requires: readonly string[] };
