// A key that is created on first use is stored once, and every serial order gives it to both callers. In a race each may
// create its own, and one caller gets a key that does not work.

import type { Comparison } from "./serial-comparison.ts";
import type { FinishedRun } from "./serial-runs.ts";

/** A shorter token may be an ordinary word. */
export const longTokenLengthMin = 16;

/** Returns the name of a token that a call gets and no table keeps, although every serial order keeps it. */
export function findLostToken(
  finished: FinishedRun,
  serialRuns: readonly FinishedRun[],
  { calls, dbState, ignoredOids, readReply }: Comparison,
): string | undefined {
  const getTokens = ({ executed }: FinishedRun, call: number) =>
    readReply?.(executed.ended[call])?.tokens ?? [];
  const isStored = ({ tables }: FinishedRun, value: string) =>
    dbState.schema.tables.some(
      ({ oid }, index) =>
        !ignoredOids.has(oid) && tables[index]?.some((row) => row.includes(value)),
    );
  const isAlwaysStored = (call: number, name: string) =>
    serialRuns.every((run) => {
      const named = getTokens(run, call).filter((token) => token.name === name);
      return named.length > 0 && named.every(({ value }) => isStored(run, value));
    });
  return [...calls.keys()]
    .flatMap((call) =>
      getTokens(finished, call).filter(
        ({ name, value }) =>
          value.length >= longTokenLengthMin &&
          !isStored(finished, value) &&
          isAlwaysStored(call, name),
      ),
    )
    .at(0)?.name;
}
