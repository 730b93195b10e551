import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Race, raceSchema } from "@receipts/formats/solver/race.ts";
import type { Language } from "../i18n/language.ts";
import { artifactLink, runLink } from "../i18n/links.ts";
import type { ShownRace } from "../views/race/shown-race.ts";
import { shownRace } from "../views/race/site-race.ts";
import { fault } from "./fault.ts";
import { documentOf } from "./products.ts";
import { runNamed } from "./runs.ts";

const schema = "yichus.race/1";

/** The race that a run wrote down, and where its document lies. */
export type RecordedRace = {
  readonly run: Run;
  readonly shown: ShownRace;
  /** Where the document can be fetched. */
  readonly artifact: string;
};

/**
 * Returns the race that a run recorded. Stops the build if a level is undecided, since its figures would be
 * missing.
 */
export function raceOf(id: string, language: Language, where?: string): RecordedRace {
  const { run } = runNamed(id, where);
  const race: Race = documentOf(run, { name: schema, schema: raceSchema }, where);
  const undecided = race.levels.find(({ orders }) => orders === null);
  if (undecided !== undefined) {
    return fault(where, `the run "${id}" did not decide the orders at ${undecided.level}`);
  }
  const product = run.products.find((it) => it.schema === schema)?.name ?? "";
  const document = runLink(language, run.id, product);
  return {
    run,
    shown: shownRace(race, { language, run: run.id, document }),
    artifact: artifactLink(run.id, product),
  };
}

/** Returns the index of an isolation level. Stops the build if the race did not run at that level. */
export function levelNamed({ run, shown }: RecordedRace, level: string, where?: string): number {
  const { levels } = shown.race;
  const at = levels.findIndex((it) => it.level === level);
  if (at >= 0) return at;
  const there = levels.map((it) => it.level).join(", ");
  return fault(where, `the run "${run.id}" has no level "${level}"; it has: ${there}`);
}
