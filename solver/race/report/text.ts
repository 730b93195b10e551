import type { Race, RaceLevel, RaceOutcome } from "@receipts/formats/solver/race.ts";
import {
  getCommittedTables,
  getPasses,
  isBroken,
  walkInterleaving,
} from "@receipts/formats/solver/race-walk.ts";
import { countErrors, hasError } from "../result/errors.ts";
import { errorRule, serialRule } from "../serial.ts";
import { isSqlState } from "../sql-state.ts";
import { foldSteps } from "./fold.ts";
import { formatErrorCount, formatSqlState } from "./format.ts";
import { renderLanes } from "./lanes.ts";
import { getRaceNotes } from "./notes.ts";
import { formatUndecided, isBrokenUncounted, overlapLabel } from "./search-text.ts";
import { renderFinalState } from "./state.ts";

/** How the default rule is shown. */
export const serialLabel = "the outcome matches a serial order";

/** Renders a result: the counts of each level, and the simplest interleaving that breaks a rule. */
export function renderRaceText(race: Race, width: number, isStrict = false): string {
  const title = race.title === "" ? race.source.path : `${race.source.path}: ${race.title}`;
  const levels = race.levels
    .flatMap((level) => getPasses(level).map((pass) => renderLevel(race, pass, isStrict)))
    .join("");
  const failing = (isFailure: (outcome: RaceOutcome) => boolean) =>
    race.levels
      .flatMap(getPasses)
      .flatMap((level) => level.outcomes.filter(isFailure).map((outcome) => ({ level, outcome })));
  const [firstFailure] = [...failing(isBroken), ...(isStrict ? failing(hasError) : [])];
  const trace =
    firstFailure === undefined
      ? ""
      : `\n${renderInterleaving(race, firstFailure.level, firstFailure.outcome, width)}`;
  return `${title}\n\n${levels}${trace}${renderNotes(getRaceNotes(race))}`;
}

/** Renders the message of a failing test, which lists only the outcomes that fail it. */
export function renderFailureText(race: Race, width: number, isStrict = false): string {
  const fails = (one: RaceOutcome) => isBroken(one) || (isStrict && hasError(one));
  const passes = race.levels.flatMap(getPasses);
  const level = passes.find(({ outcomes }) => outcomes.some(fails)) ?? passes.at(-1);
  if (level === undefined) throw new Error("no level was raced");
  const { orders, outcomes } = level;
  const failing = outcomes.filter(fails);
  const count = failing.reduce((sum, outcome) => sum + BigInt(outcome.orders ?? 0), 0n);
  const participantNames = race.transactions.join(" and ");
  const pass = race.levels.includes(level) ? "" : ` ${overlapLabel}`;
  const verdict = isBrokenUncounted(race, level) ? `fails at ${level.level}` : "is not decided";
  const head =
    orders === null
      ? `The race between ${participantNames} ${verdict}${pass}: ${formatUndecided(level)}`
      : `${count} of ${orders} interleavings of ${participantNames} fail at ${level.level}${pass}`;
  const ends = failing.map((outcome) => `  ${formatOutcome(race, outcome)}\n`);
  const [firstFailure] = failing;
  const trace =
    firstFailure === undefined ? "" : `\n${renderInterleaving(race, level, firstFailure, width)}`;
  return `${head}\n${ends.join("")}${trace}`;
}

/** Renders the verdict on a level at which no interleaving is broken. */
export function formatPassVerdict({ rules }: Race, level: RaceLevel): string {
  const errors = countErrors(level).map(formatErrorCount);
  const all = `in all ${level.orders} interleavings`;
  if (errors.length === 0) return `good ${all}`;
  return [`${rules.length > 1 ? "the rules hold" : "the rule holds"} ${all}`, ...errors].join("; ");
}

export function renderNotes(notes: readonly string[]): string {
  return notes.length === 0 ? "" : `\n${notes.map((note) => `Note: ${note}\n`).join("")}`;
}

function renderLevel(race: Race, pass: RaceLevel, isStrict: boolean): string {
  const { level, orders, broken, outcomes } = pass;
  const head = race.levels.includes(pass)
    ? level.padEnd("repeatable read".length + 2)
    : `  ${overlapLabel}: `;
  const ends = outcomes.map((outcome) => `    ${formatOutcome(race, outcome)}\n`).join("");
  if (orders === null) {
    const verdict = isBrokenUncounted(race, pass) ? "BROKEN, not counted" : "NOT DECIDED";
    return `${head}${verdict}: ${formatUndecided(pass)}\n${ends}`;
  }
  const verdict =
    broken === "0"
      ? `${isStrict && outcomes.some(hasError) ? "FAILED (--strict): " : ""}${formatPassVerdict(race, pass)}`
      : `BROKEN in ${broken} of ${orders} interleavings`;
  return `${head}${verdict}\n${ends}`;
}

/** Renders an outcome, such as `22: "one ticket is sold once" is broken`. */
function formatOutcome(
  { transactions, rules }: Race,
  { orders, broken, ends, statuses }: RaceOutcome,
): string {
  const namedRules = broken.filter((rule) => rules[rule]?.name !== errorRule);
  const rulesBroken = namedRules.map((rule) => `${formatRuleLabel(rules[rule])} is broken`);
  const others = ends.flatMap((end, participantIndex) => {
    if (end === "ok") return [];
    const name = transactions[participantIndex];
    if (end === "waits") return [`${name} is blocked forever`];
    if (isSqlState(end)) return [`${name} ${formatSqlState(end)}`];
    if (statuses === undefined) return [`${name} threw: ${end}`];
    return [`${name} failed${broken.length === 0 ? ", as in a serial order" : ""}`];
  });
  const unexpected = namedRules.length < broken.length ? ["no serial order has this error"] : [];
  const summary = [...rulesBroken, ...others, ...unexpected].join("; ");
  const statusList = statuses
    ?.map((status, participantIndex) => `${transactions[participantIndex]}: ${status}`)
    .join(", ");
  if (statusList !== undefined)
    return `${orders ?? "found"}: ${summary || "every rule holds"} (${statusList})`;
  return `${orders ?? "found"}: ${summary === "" ? "all commit, every rule holds" : summary}`;
}

/** Renders an outcome's simplest interleaving with every response, and the tables at its end. */
function renderInterleaving(
  race: Race,
  { level, start }: RaceLevel,
  outcome: RaceOutcome,
  width: number,
): string {
  const steps = walkInterleaving(race, start, outcome.clearest);
  const lanes = renderLanes(foldSteps(race, steps), race.transactions, width);
  return `The simplest interleaving that ${describeFailure(race, outcome)} at ${level}:\n\n${lanes}
Final state:\n${renderFinalState(getCommittedTables(race, race.initial), steps.at(-1)?.committed ?? [])}`;
}

function describeFailure({ rules }: Race, { broken, ends }: RaceOutcome): string {
  const namedRules = broken.map((rule) => rules[rule]).filter((rule) => rule?.name !== errorRule);
  if (namedRules.length > 0) return `breaks ${namedRules.map(formatRuleLabel).join(" and ")}`;
  return ends.includes("waits") ? "leaves a transaction blocked" : "ends in this error";
}

/** Quotes a rule's name. The default rule's stored name is compared by `--expect`, so only its label differs. */
function formatRuleLabel(rule: Race["rules"][number] | undefined): string {
  return `"${rule?.name === serialRule ? serialLabel : rule?.name}"`;
}
