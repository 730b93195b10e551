import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import type { RaceReport, ReportedPass } from "@receipts/formats/solver/race-report.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-walk.ts";
import { formatUndecided, isBrokenUncounted, overlapLabel } from "../report/search-text.ts";
import { formatPassVerdict, serialLabel } from "../report/text.ts";
import { hasError } from "../result/errors.ts";
import { serialRule } from "../serial.ts";

const strictRule = "no database error occurs (--strict)";

/** Returns the verdict of each pass, and the result in the form that the player steps through. */
export function buildRaceReport(race: Race, isStrict: boolean): RaceReport {
  const levels = race.levels.flatMap(getPasses);
  const isStrictError = (end: RaceEnd) => isStrict && hasError(end);
  const passes = levels.map((pass): ReportedPass => {
    const failure = pass.outcomes.find(isBroken) ?? pass.outcomes.find(isStrictError);
    return {
      label: race.levels.includes(pass) ? pass.level : `${pass.level}, ${overlapLabel}`,
      ...getVerdict(race, pass, isStrict),
      failure: failure?.clearest,
    };
  });
  const candidates = [
    levels.findIndex(({ outcomes }) => outcomes.some(isBroken)),
    passes.findIndex(({ failure }) => failure !== undefined),
    passes.findIndex(({ kind }) => kind !== "good"),
  ];
  const rules = race.rules.map(({ name, sql }) => ({
    name: name === serialRule ? serialLabel : name,
    sql,
  }));
  const nodes = race.nodes.map((node) =>
    !Array.isArray(node) && isStrictError(node)
      ? { ...node, broken: [...node.broken, rules.length] }
      : node,
  );
  return {
    race: {
      ...race,
      rules: isStrict ? [...rules, { name: strictRule, sql: null }] : rules,
      levels: levels.map(({ overlap: _, ...pass }) => pass),
      nodes,
    },
    passes,
    opening: candidates.find((index) => index >= 0) ?? 0,
  };
}

function getVerdict(
  race: Race,
  pass: RaceLevel,
  isStrict: boolean,
): Pick<ReportedPass, "kind" | "verdict"> {
  const { orders, broken, outcomes } = pass;
  if (orders === null) {
    return isBrokenUncounted(race, pass)
      ? { kind: "bad", verdict: `BROKEN, not counted: ${formatUndecided(pass)}` }
      : { kind: "unknown", verdict: `NOT DECIDED: ${formatUndecided(pass)}` };
  }
  if (broken !== "0") {
    return { kind: "bad", verdict: `BROKEN in ${broken} of ${orders} interleavings` };
  }
  return isStrict && outcomes.some(hasError)
    ? { kind: "bad", verdict: `FAILED (--strict): ${formatPassVerdict(race, pass)}` }
    : { kind: "good", verdict: formatPassVerdict(race, pass) };
}
