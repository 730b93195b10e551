import { readCommentLocation } from "../../sql/comment-location.ts";
import { toShapeKey } from "./exchanges.ts";
import type { TracedStatement } from "./types.ts";

/** Records that a call sends a statement from a location such as `src/checkout.ts:41`, or from an unknown one. */
export type SourceRecorder = (text: string, location: string | undefined) => void;

/** The places in the user's files from which the calls of a race send their statements. A result does not store them. */
export type StatementSources = {
  /** Returns the recorder for one run of a call. */
  readonly startRun: (call: string) => SourceRecorder;
  readonly find: (statement: TracedStatement) => string | undefined;
};

export function createStatementSources(): StatementSources {
  const locations = new Map<string, string | undefined>();
  const toKey = (call: string, shape: string, occurrence: number) =>
    `${occurrence}\0${call}\0${shape}`;
  return {
    startRun: (call) => {
      const counts = new Map<string, number>();
      return (text, location) => {
        const shape = toShapeKey(text);
        const occurrence = counts.get(shape) ?? 0;
        counts.set(shape, occurrence + 1);
        const key = toKey(call, shape, occurrence);
        // If two branches send the same statement, its location depends on the interleaving.
        const isAmbiguous = locations.has(key) && locations.get(key) !== location;
        locations.set(key, isAmbiguous ? undefined : location);
      };
    },
    find: ({ call, text, occurrence }) => locations.get(toKey(call, toShapeKey(text), occurrence)),
  };
}

/** Returns the file and line that sent a statement, from its comment or from the recorded sources. */
export function locateStatement(
  statement: TracedStatement,
  sources: StatementSources | undefined,
): string | undefined {
  return readCommentLocation(statement.text) ?? sources?.find(statement);
}
