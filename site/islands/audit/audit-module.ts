import type { PlannedRun } from "../rerun/rerun-plan.ts";

/** The interface of the published `audit.js`. A test checks the file against these types. */
export type AuditModule = {
  readonly addressPlace: (address: string, stopped: AbortSignal) => AuditPlace;
  readonly audit: (place: AuditPlace, options: AuditOptions) => Promise<AuditReport>;
  auditText(report: AuditReport): string;
  readonly manifestRows: (bytes: Uint8Array) => readonly ManifestRow[];
};

export type AuditPlace = {
  readonly address: string;
  readonly read: (name: string) => Promise<Uint8Array<ArrayBuffer> | undefined>;
};

type AuditOptions = {
  readonly skip?: (name: string) => boolean;
  readonly onFile?: (name: string, of: number) => void;
  /** The digest that the manifest must have. */
  readonly manifest?: string;
  /** The digest that `execution.json` must have, which holds pages too. */
  readonly execution?: string;
};

export type AuditReport = {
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

/** `kind` is one of those that the program's `--help` names; a later program may have more. */
export type AuditProblem = { kind: string; name: string; sentence: string };

export type ManifestRow = PlannedRun & { readonly requires: readonly string[] };
