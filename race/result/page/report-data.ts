import type { Race, RaceEnd } from "@receipts/formats/solver/race.ts";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import type { RaceReport, ReportedPass } from "@receipts/formats/solver/race-report.ts";
import { analyzeFailure } from "../diagnosis/analysis.ts";
import { diagnose } from "../diagnosis/diagnose.ts";
import type { RaceResult, ResultPass } from "../race-result.ts";
import { encodeResult } from "../stored-result.ts";
import { formatUsedLevels } from "../text/level-label.ts";
import { getRuleName } from "../text/text.ts";
import { formatVerdict, getPassLabel } from "../text/verdict-text.ts";
import { failsStrictly, findWorstFailure, hasError, judgePass } from "../verdict.ts";

const strictRule = "no database error occurs (--strict)";

/**
 * Builds the data for the HTML report: the verdict of each pass (one exploration at one isolation level), and the race
 * result in the form that the page's interactive player uses.
 */
export function buildRaceReport(race: RaceResult, isStrict: boolean): RaceReport {
  const allPasses = race.levels.flatMap(getPasses);
  const isStrictError = (end: RaceEnd) => isStrict && hasError(end);
  const passSummaries = allPasses.map((pass): ReportedPass => {
    const failingOutcome = findWorstFailure([pass], isStrict)?.outcome;
    const usedLevels = formatUsedLevels(race, pass);
    return {
      label: race.levels.includes(pass) ? usedLevels : `${usedLevels}, ${getPassLabel(pass)}`,
      badgeClass: getBadgeClass(pass, isStrict),
      verdictText: formatVerdict(race, pass, isStrict),
      failingInterleaving: failingOutcome?.clearest,
      firstConflictStep:
        failingOutcome &&
        diagnose(analyzeFailure(race, { pass, outcome: failingOutcome })).statements[0]?.step,
    };
  });
  const shownPass = findWorstFailure(allPasses, isStrict)?.pass;
  const initialPassCandidates = [
    shownPass === undefined ? -1 : allPasses.indexOf(shownPass),
    passSummaries.findIndex(({ badgeClass }) => badgeClass !== "good"),
  ];
  const rules = race.rules.map((rule) => ({ name: getRuleName(rule), sql: rule.sql }));
  // The page embeds the stored form, whose keys have a fixed order.
  const stored: Race = JSON.parse(encodeResult(race));
  const nodes = stored.nodes.map((node) =>
    !Array.isArray(node) && isStrictError(node)
      ? { ...node, broken: [...node.broken, rules.length] }
      : node,
  );
  return {
    race: {
      ...stored,
      rules: isStrict ? [...rules, { name: strictRule, sql: null }] : rules,
      levels: stored.levels.flatMap(getPasses).map(({ overlap: _, ...pass }) => pass),
      nodes,
    },
    passes: passSummaries,
    initialPassIndex: initialPassCandidates.find((index) => index >= 0) ?? 0,
  };
}

function getBadgeClass(pass: ResultPass, isStrict: boolean): ReportedPass["badgeClass"] {
  const verdict = judgePass(pass);
  if (verdict === "undecided") return "unknown";
  if (verdict === "broken" || (isStrict && failsStrictly(pass))) return "bad";
  return verdict === "bounded" ? "unknown" : "good";
}
