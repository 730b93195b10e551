import type { UndecidedCode } from "../undecided.ts";
import type { ProxyRaceState } from "./race-state.ts";

/** Returns what qualifies the verdict of a race through the proxy. */
export function getProxyNotes(
  raceState: ProxyRaceState,
  undecided: UndecidedCode | undefined,
): readonly string[] {
  const { proxy, pacing, options } = raceState;
  const levels = [...proxy.ownLevels].filter((level) => level !== proxy.level).sort();
  const noteIf = (condition: boolean, note: string) => (condition ? [note] : []);
  const noteFor = (names: Iterable<string>, behavior: string) => {
    const sorted = [...names].sort();
    return noteIf(sorted.length > 0, `${sorted.join(" and ")} ${behavior}`);
  };
  const polling =
    "The application polls the database. This query takes no step, even when a call sends it:";
  return [
    ...noteIf(
      levels.length > 0,
      `The application sets its own isolation level (${levels.join(", ")}), which overrides ${proxy.level}.`,
    ),
    ...noteFor(
      pacing.parallel,
      "sent parallel queries. They run in one fixed order; other orders within a call are not explored.",
    ),
    ...noteFor(
      pacing.late,
      "sent statements after responding. They were raced if they followed at once; later work may have been missed.",
    ),
    ...noteFor(
      findChangedCalls(raceState),
      `sent other statements in the first run than later, as with a cache. Only the later behavior was raced. ${options.resetHint}`,
    ),
    ...[...proxy.polled].sort().map((shape) => `${polling} ${shape}`),
    ...noteIf(
      raceState.hidesConstants,
      "Queries of tables that no call writes took no step, because the application sends some of them at varying times.",
    ),
    ...noteIf(
      undecided === "not_deterministic",
      `The calls may depend on a clock, a random number or state outside the database. ${options.resetHint}`,
    ),
    ...noteIf(
      undecided === "not_deterministic" || undecided === "unattributed_statement",
      "Run background jobs inline or turn them off, and turn off timed or random housekeeping.",
    ),
    ...noteIf(
      proxy.isShared && undecided === "run_limit",
      "The calls share a client, so no interleaving was skipped. Give each call its own client, with urlFor.",
    ),
  ];
}

/**
 * Returns the calls that behaved differently cold and warm. Ignores tables that no call writes, since caching those
 * cannot hide a race.
 */
function findChangedCalls({ calls, constants, warmUp }: ProxyRaceState): readonly string[] {
  const differs = (participantIndex: number) =>
    new Set(warmUp?.map((executed) => constants.otherShapes(executed, participantIndex))).size > 1;
  return calls.flatMap(({ name }, participantIndex) => (differs(participantIndex) ? name : []));
}
