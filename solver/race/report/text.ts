import type { Race, RaceLevel, RaceOutcome } from "@receipts/formats/solver/race.ts";
import { committedTables, isBroken, passesOf, walk } from "@receipts/formats/solver/race-walk.ts";
import { errorsAt, hasError } from "../result/errors.ts";
import { errorRule, serialRule } from "../serial.ts";
import { isSqlState } from "../sql-state.ts";
import { foldTurns } from "./fold.ts";
import { lanesText } from "./lanes.ts";
import { notesOf } from "./notes.ts";
import { isBrokenUncounted, overlapLabel, undecidedText } from "./search-text.ts";
import { stateText } from "./state.ts";
import { errorWords, refusalWords } from "./words.ts";

/** How the default rule is shown. */
export const serialLabel = "the outcome matches a serial order";

/** Renders a result: the counts of each level, and the clearest order that breaks a rule. */
export function raceText(race: Race, width: number, isStrict = false): string {
  const title = race.title === "" ? race.source.path : `${race.source.path}: ${race.title}`;
  const levels = race.levels
    .flatMap((level) => passesOf(level).map((pass) => levelText(race, pass, isStrict)))
    .join("");
  const failing = (isFailure: (outcome: RaceOutcome) => boolean) =>
    race.levels
      .flatMap(passesOf)
      .flatMap((level) => level.outcomes.filter(isFailure).map((outcome) => ({ level, outcome })));
  const [shown] = [...failing(isBroken), ...(isStrict ? failing(hasError) : [])];
  const order =
    shown === undefined ? "" : `\n${orderText(race, shown.level, shown.outcome, width)}`;
  return `${title}\n\n${levels}${order}${notesText(notesOf(race))}`;
}

/** Renders the message of a failing test, which lists only the outcomes that fail it. */
export function failureText(race: Race, width: number, isStrict = false): string {
  const fails = (one: RaceOutcome) => isBroken(one) || (isStrict && hasError(one));
  const passes = race.levels.flatMap(passesOf);
  const level = passes.find(({ outcomes }) => outcomes.some(fails)) ?? passes.at(-1);
  if (level === undefined) throw new Error("no level was raced");
  const { orders, outcomes } = level;
  const failing = outcomes.filter(fails);
  const count = failing.reduce((sum, outcome) => sum + BigInt(outcome.orders ?? 0), 0n);
  const who = race.transactions.join(" and ");
  const pass = race.levels.includes(level) ? "" : ` ${overlapLabel}`;
  const verdict = isBrokenUncounted(level) ? `fails at ${level.level}` : "is not decided";
  const head =
    orders === null
      ? `The race between ${who} ${verdict}${pass}: ${undecidedText(level)}`
      : `${count} of ${orders} interleavings of ${who} fail at ${level.level}${pass}`;
  const ends = failing.map((outcome) => `  ${outcomeText(race, outcome)}\n`);
  const [worst] = failing;
  const order = worst === undefined ? "" : `\n${orderText(race, level, worst, width)}`;
  return `${head}\n${ends.join("")}${order}`;
}

/** Renders the verdict on a level at which no order is broken. */
export function holdsText({ rules }: Race, level: RaceLevel): string {
  const errors = errorsAt(level).map(errorWords);
  const all = `in all ${level.orders} interleavings`;
  if (errors.length === 0) return `good ${all}`;
  return [`${rules.length > 1 ? "the rules hold" : "the rule holds"} ${all}`, ...errors].join("; ");
}

export function notesText(notes: readonly string[]): string {
  return notes.length === 0 ? "" : `\n${notes.map((note) => `Note: ${note}\n`).join("")}`;
}

function levelText(race: Race, found: RaceLevel, isStrict: boolean): string {
  const { level, orders, broken, outcomes } = found;
  const head = race.levels.includes(found)
    ? level.padEnd("repeatable read".length + 2)
    : `  ${overlapLabel}: `;
  const ends = outcomes.map((outcome) => `    ${outcomeText(race, outcome)}\n`).join("");
  if (orders === null) {
    const verdict = isBrokenUncounted(found) ? "BROKEN, not counted" : "NOT DECIDED";
    return `${head}${verdict}: ${undecidedText(found)}\n${ends}`;
  }
  const verdict =
    broken === "0"
      ? `${isStrict && outcomes.some(hasError) ? "FAILED (--strict): " : ""}${holdsText(race, found)}`
      : `BROKEN in ${broken} of ${orders} interleavings`;
  return `${head}${verdict}\n${ends}`;
}

/** Renders an outcome, such as `22: "one ticket is sold once" is broken`. */
function outcomeText(
  { transactions, rules }: Race,
  { orders, broken, ends, statuses }: RaceOutcome,
): string {
  const named = broken.filter((rule) => rules[rule]?.name !== errorRule);
  const rulesBroken = named.map((rule) => `${ruleLabel(rules[rule])} is broken`);
  const others = ends.flatMap((end, who) => {
    if (end === "ok") return [];
    const name = transactions[who];
    if (end === "waits") return [`${name} is blocked forever`];
    if (isSqlState(end)) return [`${name} ${refusalWords(end)}`];
    if (statuses === undefined) return [`${name} threw: ${end}`];
    return [`${name} failed${broken.length === 0 ? ", as in a serial order" : ""}`];
  });
  const unexpected = named.length < broken.length ? ["no serial order has this error"] : [];
  const told = [...rulesBroken, ...others, ...unexpected].join("; ");
  const each = statuses?.map((status, who) => `${transactions[who]}: ${status}`).join(", ");
  if (each !== undefined) return `${orders ?? "found"}: ${told || "every rule holds"} (${each})`;
  return `${orders ?? "found"}: ${told === "" ? "all commit, every rule holds" : told}`;
}

/** Renders an outcome's clearest order with every answer, and the tables at its end. */
function orderText(
  race: Race,
  { level, start }: RaceLevel,
  outcome: RaceOutcome,
  width: number,
): string {
  const turns = walk(race, start, outcome.clearest);
  const lanes = lanesText(foldTurns(race, turns), race.transactions, width);
  return `The simplest interleaving that ${failureWords(race, outcome)} at ${level}:\n\n${lanes}
Final state:\n${stateText(committedTables(race, race.initial), turns.at(-1)?.committed ?? [])}`;
}

function failureWords({ rules }: Race, { broken, ends }: RaceOutcome): string {
  const named = broken.map((rule) => rules[rule]).filter((rule) => rule?.name !== errorRule);
  if (named.length > 0) return `breaks ${named.map(ruleLabel).join(" and ")}`;
  return ends.includes("waits") ? "leaves a transaction blocked" : "ends in this error";
}

/** Quotes a rule's name. The default rule's stored name is compared by `--expect`, so only its label differs. */
function ruleLabel(rule: Race["rules"][number] | undefined): string {
  return `"${rule?.name === serialRule ? serialLabel : rule?.name}"`;
}
