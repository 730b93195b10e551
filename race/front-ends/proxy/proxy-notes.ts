import { type Note, noteCalls } from "../../common/note.ts";
import type { UndecidedCode } from "../../common/undecided.ts";
import type { ProxyRaceState } from "./race-state.ts";

const constantQueriesNote: Note = {
  code: "constant_queries",
  message:
    "Queries of tables that no call writes took no step, because the application sends some of them at varying times.",
};

/** Returns the caveats that are reported with the result of a race through the proxy. */
export function getProxyNotes(
  raceState: ProxyRaceState,
  undecided: UndecidedCode | undefined,
): readonly Note[] {
  const { proxy, pacing, options } = raceState;
  const levels = [...proxy.clientLevels].filter((level) => level !== proxy.level).sort();
  const pollingNote =
    "The application polls the database. This query takes no step, even when a call sends it:";
  return [
    levels.length > 0 &&
      `The application sets its own isolation level (${levels.join(", ")}), which overrides ${proxy.level}.`,
    ...noteCalls(
      pacing.parallelCallNames,
      "sent parallel queries. They run in one fixed order; other orders within a call are not explored.",
    ),
    ...noteCalls(
      pacing.lateCallNames,
      "sent statements after responding. They were raced if they followed at once; later work may have been missed.",
    ),
    ...noteCalls(
      findChangedCalls(raceState),
      `sent other statements in the first run than later, as with a cache. Only the later behavior was raced. ${options.resetHint}`,
    ),
    ...[...proxy.pollingShapes].sort().map((shape) => `${pollingNote} ${shape}`),
    raceState.failed.has("queriesRecur") && constantQueriesNote,
    undecided === "not_deterministic" &&
      `The calls may depend on a clock, a random number or state outside the database, such as a cache of sessions in memory. ${options.resetHint}`,
    (undecided === "not_deterministic" || undecided === "unattributed_statement") &&
      "Run background jobs inline or turn them off, and turn off timed or random housekeeping.",
    proxy.isShared &&
      undecided === "run_limit" &&
      "The calls share a client, so no interleaving was skipped. Give each call its own client, with urlFor.",
  ].filter((note) => note !== false);
}

/**
 * Returns the calls that behaved differently in the first (cold) and the last (warm) warm-up run. Ignores tables that
 * no call writes, since caching those cannot hide a race.
 */
function findChangedCalls(raceState: ProxyRaceState): readonly string[] {
  const { calls, constantTables, warmUpRuns = [] } = raceState;
  return calls.flatMap(({ name }, index) => {
    const [cold, warm] = warmUpRuns.map((run) => constantTables.getNonConstantShapes(run, index));
    return cold === warm ? [] : name;
  });
}
