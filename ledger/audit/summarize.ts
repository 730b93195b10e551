import { readNames } from "../reads/names.ts";
import { listFindings } from "../report/findings.ts";
import type { Database } from "../store/database.ts";
import type { VerifyResult } from "../types.ts";
import { verifyLedger } from "./verify.ts";

/** Verifies a ledger, and returns its findings and size. */
export async function summarizeLedger(
  database: Database,
  progress?: (status: string) => void,
): Promise<VerifyResult> {
  const verification = await verifyLedger(database, (step) => progress?.(`verifying ${step}`));
  const findings = listFindings(verification, await readNames(database));
  const { journals, postings } = verification.scanned;
  return {
    findings: findings.map(({ code, message, place }) => ({ code, message, place })),
    journals,
    postings,
  };
}
