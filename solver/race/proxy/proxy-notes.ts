import type { Racing } from "./racing.ts";

/** Returns what qualifies the verdict of a race through the proxy. */
export function proxyNotes(racing: Racing, undecided = ""): readonly string[] {
  const { board, pace, options } = racing;
  const levels = [...board.ownLevels].filter((level) => level !== board.level).sort();
  const when = (isSo: boolean, note: string) => (isSo ? [note] : []);
  const about = (names: Iterable<string>, what: string) => {
    const sorted = [...names].sort();
    return when(sorted.length > 0, `${sorted.join(" and ")} ${what}`);
  };
  const polling =
    "The application polls the database. This query takes no step, even when a call sends it:";
  return [
    ...when(
      levels.length > 0,
      `The application sets its own isolation level (${levels.join(", ")}), which overrides ${board.level}.`,
    ),
    ...about(
      pace.parallel,
      "sent parallel queries. They run in one fixed order; other orders within a call are not explored.",
    ),
    ...about(
      pace.late,
      "sent statements after responding. They were raced if they followed at once; later work may have been missed.",
    ),
    ...about(
      changedCalls(racing),
      `sent other statements in the first run than later, as with a cache. Only the later behavior was raced. ${options.resetHint}`,
    ),
    ...[...board.polled].sort().map((shape) => `${polling} ${shape}`),
    ...when(
      racing.hidesConstants,
      "Queries of tables that no call writes took no step, because the application sends some of them at varying times.",
    ),
    ...when(
      undecided.includes(" is not deterministic: "),
      `The calls may depend on a clock, a random number or state outside the database. ${options.resetHint}`,
    ),
    ...when(
      / is not deterministic: | on its own, /.test(undecided),
      "Run background jobs inline or turn them off, and turn off timed or random housekeeping.",
    ),
    ...when(
      board.isShared && undecided.startsWith("the bound"),
      "The calls share a client, so no interleaving was skipped. Give each call its own client, with urlFor.",
    ),
  ];
}

/** A cache of tables that no call writes cannot hide a race. */
function changedCalls({ calls, constants, warmUp }: Racing): readonly string[] {
  const differs = (who: number) =>
    new Set(warmUp?.map((ran) => constants.otherShapes(ran, who))).size > 1;
  return calls.flatMap(({ name }, who) => (differs(who) ? name : []));
}
