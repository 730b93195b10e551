import type { Anomaly, Diagnosis } from "../../result/diagnosis/types.ts";

const advisoryLockAdvice =
  "Run each call in a transaction that starts by taking the same lock, such as pg_advisory_xact_lock(key).";

const adviceByAnomaly: Readonly<Record<Anomaly, (diagnosis: Diagnosis) => string>> = {
  "lost update": () =>
    "Compute the new value in the UPDATE itself, or repeat the value that was read in its WHERE clause and check the row count.",
  "write skew": () => advisoryLockAdvice,
  "check-then-insert": ({ tables, key }) => {
    const columns = key.length === 0 ? "" : ` (${key.map(([column]) => column).join(", ")})`;
    return `If at most one such row may exist, add a unique index on ${tables.join(", ")}${columns}, and handle the violation or use ON CONFLICT.`;
  },
  "read skew": () => "Read the related rows in one statement.",
  deadlock: () => "Lock the rows in the same order in every call.",
};

/** Returns the fixes that suit a diagnosis but that yichus cannot apply to the calls. */
export function listUnverifiedAdvice(
  diagnosis: Diagnosis,
  hasVerifiedFix: boolean,
): readonly string[] {
  const { anomaly } = diagnosis;
  const specific = anomaly === undefined ? [] : [adviceByAnomaly[anomaly](diagnosis)];
  return [...new Set([...specific, ...(hasVerifiedFix ? [] : [advisoryLockAdvice])])];
}
