import { isBeginStep } from "../../sql/step-text.ts";
import type { FailureAnalysis, Finding, FindingPart } from "./analysis.ts";

/** Explains a failure in which a call pauses after its BEGIN, and so continues with an older `now()` than the next call. */
export function findStaleStart({ race, exchanges }: FailureAnalysis): Finding | undefined {
  const begins = exchanges.filter(({ statement }) => isBeginStep(statement.text));
  const early = begins.find(({ call, step }) => exchanges[step + 1]?.call !== call);
  if (early === undefined) return undefined;
  const resumed = exchanges.find(({ call, step }) => call === early.call && step > early.step);
  const later = begins.find(({ step }) => step > early.step && step < (resumed?.step ?? 0));
  const other = race.transactions[(later ?? exchanges[early.step + 1])?.call ?? 0] ?? "";
  const parts: FindingPart[] = [[early, { kind: "begin" }]];
  if (later !== undefined) parts.push([later, { kind: "begin" }]);
  if (resumed !== undefined) parts.push([resumed, { kind: "late", other }]);
  return { anomaly: "stale now()", tables: [], parts };
}
