import type { Sightings } from "./run-call.ts";

/** Returns a sentence for each thing that the calls did and that the race does not explore in full. */
export function unexploredNotes(
  { parallel, outside, leaking }: Sightings,
  blocked: ReadonlySet<string>,
): readonly string[] {
  const about = (names: ReadonlySet<string>, what: string) =>
    names.size === 0 ? [] : [`${[...names].sort().join(" and ")} ${what}`];
  return [
    ...about(
      parallel,
      "sent parallel queries. They are tried in the order of sending and in reverse; other orders within a call are not explored.",
    ),
    ...about(
      outside,
      "waited for a timer, a file or the network. State outside the database is not explored unless its fake awaits step().",
    ),
    ...about(
      blocked,
      "waited for another call in this process, as behind a mutex. Such a lock does not protect several processes, and the order in which calls take it is not explored unless they await step() first.",
    ),
    ...about(leaking, "threw without rolling back, which leaves a transaction open in the pool."),
  ];
}
