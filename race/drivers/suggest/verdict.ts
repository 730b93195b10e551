import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import { findNote, type RaceResult, type ResultPass } from "../../result/race-result.ts";
import { formatErrorCount } from "../../result/text/format.ts";
import { getRaceNotes } from "../../result/text/notes.ts";
import { formatUndecided, overlapLabel } from "../../result/text/verdict-text.ts";
import { countErrors, judgePass } from "../../result/verdict.ts";

export type FixVerdict = {
  readonly kind: "holds" | "still fails" | "not decided" | "not applicable";
  /** The verdict as it is printed. It starts with `kind`. */
  readonly text: string;
  /** The notes that qualify a fix that holds. */
  readonly notes: readonly string[];
};

export function createNegativeVerdict(
  kind: Exclude<FixVerdict["kind"], "holds">,
  reason?: string,
): FixVerdict {
  return { kind, text: reason === undefined ? kind : `${kind}: ${reason}`, notes: [] };
}

/**
 * Judges the race of a candidate fix. It holds only if every pass is complete, which is more than an ordinary race
 * needs in order to pass.
 */
export function judgeFix(race: RaceResult, isStrict: boolean): FixVerdict {
  const passes = race.levels.flatMap(getPasses);
  if (passes.some((pass) => judgePass(pass) === "broken"))
    return createNegativeVerdict("still fails", explainMissingRetry(passes));
  const [firstPass] = passes;
  if (firstPass === undefined) throw new Error("no level was raced");
  const labelPass = (pass: RaceLevel, text: string) =>
    pass === firstPass ? text : `${text} (${overlapLabel})`;
  const incompletePass = passes.find(({ orders, undecided }) => orders === null || undecided);
  if (incompletePass !== undefined) {
    const reason = labelPass(incompletePass, formatUndecided(incompletePass));
    return createNegativeVerdict("not decided", `${reason}${formatNextStep(incompletePass)}`);
  }
  const notes = getRaceNotes(race);
  const vacuousReason =
    explainFailingCall(race, firstPass) ??
    findNote(firstPass, "untested") ??
    findNote(firstPass, "all_ignored");
  if (vacuousReason !== undefined) return createNegativeVerdict("not decided", vacuousReason);
  const errorPass = passes.find((pass) => countErrors(pass).length > 0);
  if (errorPass === undefined)
    return { kind: "holds", text: `holds in all ${firstPass.orders} interleavings`, notes };
  const errors = labelPass(
    errorPass,
    `${countErrors(errorPass).map(formatErrorCount).join(" and ")}, out of ${errorPass.orders} interleavings`,
  );
  return isStrict
    ? createNegativeVerdict("still fails", `the rule holds, but in strict mode ${errors}`)
    : { kind: "holds", text: `holds, but ${errors}`, notes };
}

function formatNextStep({ undecidedCode }: ResultPass): string {
  if (undecidedCode === "bounded") return "\nto verify it, remove --preemptions";
  return undecidedCode === "run_limit" ? "\nto verify it, raise --runs" : "";
}

/** Returns a reason if a call has a serialization failure in every violation found, as when a rule needs all to commit. */
function explainMissingRetry(passes: readonly RaceLevel[]): string | undefined {
  const violations = passes.flatMap(({ outcomes }) => outcomes.filter(isBroken));
  return violations.length > 0 && violations.every(({ ends }) => ends.includes("40001"))
    ? "the rule broke after a serialization failure; add a retry, and race again"
    : undefined;
}

function explainFailingCall(
  { transactions }: RaceResult,
  { outcomes }: RaceLevel,
): string | undefined {
  const name = transactions.find((_, index) => outcomes.every(({ ends }) => ends[index] !== "ok"));
  return name === undefined ? undefined : `${name} fails in every interleaving`;
}
