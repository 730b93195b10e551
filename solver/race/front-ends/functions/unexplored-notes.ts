import type { CallObservations } from "./run-call.ts";

/** Returns a note for each behavior of the calls that the race does not fully explore. */
export function getUnexploredNotes(
  { sentParallelQueries, waitedForIo, leakedTransaction }: CallObservations,
  blockedCalls: ReadonlySet<string>,
): readonly string[] {
  const createNote = (names: ReadonlySet<string>, behavior: string) =>
    names.size === 0 ? [] : [`${[...names].sort().join(" and ")} ${behavior}`];
  return [
    ...createNote(
      sentParallelQueries,
      "sent parallel queries. They are tried in the order of sending and in reverse; other orders within a call are not explored.",
    ),
    ...createNote(
      waitedForIo,
      "waited for a timer, a file or the network. State outside the database is not explored unless its fake awaits step().",
    ),
    ...createNote(
      blockedCalls,
      "waited for another call in this process, as behind a mutex. Such a lock does not protect several processes, and the order in which calls take it is not explored unless they await step() first.",
    ),
    ...createNote(
      leakedTransaction,
      "threw without rolling back, which leaves a transaction open in the pool.",
    ),
  ];
}
