import type { Anomaly, Diagnosis } from "../../result/diagnosis/types.ts";
import { hasPause, listRowOrderFixes } from "../../result/text/diagnosis-text.ts";

const advisoryLockAdvice =
  "Run each call in a transaction that starts by taking the same lock, such as pg_advisory_xact_lock(key).";

const adviceByAnomaly: Readonly<Partial<Record<Anomaly, string>>> = {
  "lost update":
    "Compute the new value in the UPDATE itself, or repeat the value that was read in its WHERE clause and check the row count.",
  "write skew": advisoryLockAdvice,
  "read skew": "Read the related rows in one statement.",
  "stale now()": "Replace now() with clock_timestamp(), and call it after the lock.",
  deadlock: "Lock the rows in the same order in every call.",
};

/** Returns the fix for a duplicate row. It precedes the candidates, because it also protects against all other code. */
export function getIndexAdvice({
  anomaly,
  tables,
  key,
  statements,
}: Diagnosis): string | undefined {
  if (anomaly !== "check-then-insert") return undefined;
  const [violation] = statements.flatMap(({ response }) =>
    response && "refused" in response ? response : [],
  );
  if (violation !== undefined)
    return `${violation.constraint ?? "A constraint"} already prevents the duplicate. Handle its violation, or use ON CONFLICT.`;
  const columns = key.length === 0 ? "" : ` (${key.map(([column]) => column).join(", ")})`;
  return `If at most one such row may exist, add a unique index on ${tables.join(", ")}${columns}, and handle the violation or use ON CONFLICT.`;
}

/** Returns the other fixes that suit a diagnosis but that yichus cannot apply to the calls. */
export function listUnverifiedAdvice(
  diagnosis: Diagnosis,
  hasVerifiedFix: boolean,
): readonly string[] {
  const { anomaly } = diagnosis;
  const specific = hasPause(diagnosis)
    ? listRowOrderFixes(diagnosis).join(" ")
    : anomaly && adviceByAnomaly[anomaly];
  // A lock inside the transaction comes too late for now().
  const advisesLock = !hasVerifiedFix && anomaly !== "stale now()";
  return [
    ...new Set([...(specific ? [specific] : []), ...(advisesLock ? [advisoryLockAdvice] : [])]),
  ];
}
