import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import type { RaceReport, ReportedPass } from "@receipts/formats/solver/race-report.ts";
import { isBoundedPass } from "../bounded.ts";
import { analyzeFailure } from "../diagnosis/analysis.ts";
import { diagnose } from "../diagnosis/diagnose.ts";
import { hasError } from "../errors.ts";
import { serialRule } from "../rule-names.ts";
import { failsStrictly, formatPassingVerdict, serialLabel } from "../text/text.ts";
import {
  formatUndecided,
  hasViolationDespiteEarlyStop,
  overlapLabel,
} from "../text/undecided-text.ts";

const strictRule = "no database error occurs (--strict)";

/**
 * Builds the data for the HTML report: the verdict of each pass (one exploration at one isolation level), and the race
 * result in the form that the page's interactive player uses.
 */
export function buildRaceReport(race: Race, isStrict: boolean): RaceReport {
  const allPasses = race.levels.flatMap(getPasses);
  const isStrictError = (end: RaceEnd) => isStrict && hasError(end);
  const passSummaries = allPasses.map((pass): ReportedPass => {
    const failingOutcome = pass.outcomes.find(isBroken) ?? pass.outcomes.find(isStrictError);
    return {
      label: race.levels.includes(pass) ? pass.level : `${pass.level}, ${overlapLabel}`,
      ...getVerdict(race, pass, isStrict),
      failingInterleaving: failingOutcome?.clearest,
      firstConflictStep:
        failingOutcome &&
        diagnose(analyzeFailure(race, { pass, outcome: failingOutcome })).statements[0]?.step,
    };
  });
  const initialPassCandidates = [
    allPasses.findIndex(({ outcomes }) => outcomes.some(isBroken)),
    passSummaries.findIndex(({ failingInterleaving }) => failingInterleaving !== undefined),
    passSummaries.findIndex(({ badgeClass }) => badgeClass !== "good"),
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
      levels: allPasses.map(({ overlap: _, ...pass }) => pass),
      nodes,
    },
    passes: passSummaries,
    initialPassIndex: initialPassCandidates.find((index) => index >= 0) ?? 0,
  };
}

function getVerdict(
  race: Race,
  pass: RaceLevel,
  isStrict: boolean,
): Pick<ReportedPass, "badgeClass" | "verdictText"> {
  const { orders: interleavingCount, broken: brokenCount } = pass;
  if (isBoundedPass(pass))
    return {
      badgeClass: isStrict ? "bad" : "unknown",
      verdictText: formatPassingVerdict(race, pass, isStrict),
    };
  if (interleavingCount === null) {
    return hasViolationDespiteEarlyStop(race, pass)
      ? { badgeClass: "bad", verdictText: `BROKEN, not counted: ${formatUndecided(pass)}` }
      : { badgeClass: "unknown", verdictText: `NOT DECIDED: ${formatUndecided(pass)}` };
  }
  if (brokenCount !== "0") {
    return {
      badgeClass: "bad",
      verdictText: `BROKEN in ${brokenCount} of ${interleavingCount} interleavings`,
    };
  }
  return {
    badgeClass: isStrict && failsStrictly(pass) ? "bad" : "good",
    verdictText: formatPassingVerdict(race, pass, isStrict),
  };
}
