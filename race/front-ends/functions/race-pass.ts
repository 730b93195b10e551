import { stripVTControlCharacters } from "node:util";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { runsMaxDefault } from "../../common/limits.ts";
import type { RaceBackend, RaceRun, RaceSettings } from "../../drivers/backend.ts";
import type { CoverageOptions } from "../../drivers/coverage.ts";
import { runRace } from "../../drivers/run-race.ts";
import { withChangedTables } from "../../result/changed-tables.ts";
import type { RaceMode } from "../../scheduler/race-mode.ts";
import { readConflictOptions } from "./conflict-options.ts";
import type { PgDriver } from "./pool.ts";
import { createRuleCheck } from "./rule.ts";
import type { RaceOptions } from "./types.ts";

/** The default size of the pool that each call receives, as in `pg`. */
export const defaultPoolSize = 10;

/** The source file, title and rule name to record in the result of a race that is published on the site. */
export type RaceLabels = Pick<RaceSettings, "source"> & {
  readonly title: string;
  /** The rule's name. */
  readonly rule: string;
};

export type CallsRaceResult = RaceRun & {
  /** Whether the result is that of the pass in which the parallel queries of a call run in reverse order. */
  readonly isReversed?: boolean;
  /** Notes on behavior of the calls that the race does not fully explore. */
  readonly unexploredNotes: readonly string[];
};

export type RaceCallsOptions = RaceOptions &
  Pick<RaceSettings, "onViolation" | "stopsAt" | "purpose"> & {
    readonly mode?: RaceMode;
  };

export type RaceRequest = RaceCallsOptions & {
  readonly labels: RaceLabels | undefined;
  readonly driver: PgDriver;
};

/** How the calls' statements reach the scheduler: through the pool that each call is given, or through the proxy. */
export type CallTransport = Omit<RaceBackend, "title" | "rules" | "coverage">;

const coverage: CoverageOptions = {
  formatSilentCall: ({ name }) =>
    `"${name}" sent no statements to the pool it was given, so nothing was tested. Check that it uses that pool and returns its promise.`,
  formatFailingCall: ({ name, error }) =>
    `"${name}" fails in every interleaving, so nothing was tested: ${stripVTControlCharacters(getErrorMessage(error))}`,
};

/** Explores the interleavings of the calls, and checks each against the test's rule. */
export async function runRacePass(
  transport: CallTransport,
  request: RaceRequest,
): Promise<RaceRun> {
  const { labels, rule, isolation = "read committed" } = request;
  const callNames = Object.keys(request.calls);
  const backend: RaceBackend = {
    ...transport,
    title: labels?.title ?? "",
    areFunctions: true,
    comparesReturns: rule === undefined,
    isStrict: request.strict,
    ...readConflictOptions(request),
    rules: rule && {
      listed: [],
      createCheck: () => createRuleCheck(transport.dbState, rule, request, labels?.rule),
    },
    coverage,
  };
  const run = await runRace(backend, {
    source: labels?.source ?? { path: callNames.join(", "), sha256: "0".repeat(64) },
    levels: [isolation],
    runsMax: request.runs ?? runsMaxDefault,
    stopsAt: request.first ? "violation" : request.stopsAt,
    purpose: request.purpose,
    failsOnErrors: request.strict,
    onViolation: request.onViolation,
  });
  if (labels === undefined) return run;
  const rules = run.race.rules.length > 0 ? run.race.rules : [{ name: labels.rule, sql: null }];
  return { ...run, race: withChangedTables({ ...run.race, rules }) };
}
