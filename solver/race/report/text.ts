import type { Race, RaceLevel, RaceOutcome } from "@receipts/formats/solver/race.ts";
import { isBroken, walk } from "@receipts/formats/solver/race-walk.ts";
import { serialRule } from "../serial.ts";
import { lanesText } from "./lanes.ts";
import { refusalWords, rowWords } from "./words.ts";

/** Renders a result: the counts of each level, and the clearest order that breaks a rule. */
export function raceText(race: Race, width: number): string {
  const title = race.title === "" ? race.source.path : `${race.source.path}: ${race.title}`;
  const levels = race.levels.map((level) => levelText(race, level)).join("");
  const worst = race.levels.find(({ outcomes }) => outcomes.some(isBroken));
  const shown = worst?.outcomes.find(isBroken);
  if (worst === undefined || shown === undefined) return `${title}\n\n${levels}`;
  return `${title}\n\n${levels}\n${orderText(race, worst, shown, width)}`;
}

/** Renders the message of a failing test, which lists only the broken outcomes. */
export function failureText(race: Race, width: number): string {
  const [level] = race.levels;
  const worst = level?.outcomes.find(isBroken);
  if (level === undefined) throw new Error("no level was raced");
  const { orders, broken, undecided, outcomes } = level;
  const who = race.transactions.join(" and ");
  const head =
    orders === null
      ? `The race between ${who} is not decided: ${undecided}`
      : `${broken} of ${orders} interleavings of ${who} fail at ${level.level}`;
  const ends = outcomes.filter(isBroken).map((outcome) => `  ${outcomeText(race, outcome)}\n`);
  const order = worst === undefined ? "" : `\n${orderText(race, level, worst, width)}`;
  return `${head}\n${ends.join("")}${order}`;
}

function levelText(race: Race, { level, orders, broken, undecided, outcomes }: RaceLevel): string {
  const head = level.padEnd("repeatable read".length + 2);
  const ends = outcomes.map((outcome) => `    ${outcomeText(race, outcome)}\n`).join("");
  if (orders === null) return `${head}NOT DECIDED: ${undecided}\n${ends}`;
  const verdict =
    broken === "0"
      ? `good in all ${orders} interleavings`
      : `BROKEN in ${broken} of ${orders} interleavings`;
  return `${head}${verdict}\n${ends}`;
}

/** Renders an outcome, such as `22: "one ticket is sold once" is broken`. */
function outcomeText({ transactions, rules }: Race, { orders, broken, ends }: RaceOutcome): string {
  const rulesBroken = broken.map((rule) => `${ruleLabel(rules[rule])} is broken`);
  const others = ends.flatMap((end, who) => {
    if (end === "ok") return [];
    const name = transactions[who];
    if (end === "waits") return [`${name} is blocked forever`];
    return [`${name} ${/^[0-9A-Z]{5}$/.test(end) ? refusalWords(end) : `threw: ${end}`}`];
  });
  const told = [...rulesBroken, ...others].join("; ");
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
  const tables = (turns.at(-1)?.committed ?? []).map(({ name, columns, rows }) => {
    const told = rows.map((row) => rowWords(columns, row)).join("; ");
    return `  ${name}: ${told === "" ? "empty" : told}\n`;
  });
  const what = outcome.broken.map((rule) => ruleLabel(race.rules[rule])).join(" and ");
  const does = what === "" ? "leaves a transaction blocked" : `breaks ${what}`;
  return `The simplest interleaving that ${does} at ${level}:\n\n${lanesText(turns, race.transactions, width)}
Final state:\n${tables.join("")}`;
}

/** Quotes a rule's name. The default rule's stored name is compared by `--expect`, so only its label differs. */
function ruleLabel(rule: Race["rules"][number] | undefined): string {
  return rule?.name === serialRule ? '"the outcome matches a serial order"' : `"${rule?.name}"`;
}
