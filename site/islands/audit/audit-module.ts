import type * as auditor from "receipts/audit/standalone/index.ts";

/** The interface of the published audit program, `audit.js`. */
export type AuditModule = typeof auditor;

export type AuditedRun = ReturnType<AuditModule["manifestRows"]>[number];
