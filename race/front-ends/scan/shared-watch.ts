import { setTimeout as sleep } from "node:timers/promises";
import type { ExecutedInterleaving } from "../../scheduler/run-interleaving.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { formatCallStatus } from "../applications/backend.ts";
import type { SharedWatch } from "../proxy/race-state.ts";
import type { Copies } from "./copies.ts";

/**
 * Replaces the fixed pauses in which a single race watches for work after a response. Such work follows from what a
 * request did, so each behavior of a request is watched once per scan, while its race goes on. `seen` holds the
 * behaviors of the earlier races, and `numbers` the numbers of this race's requests.
 */
export function createSharedWatch(
  { idleStatements, watchMs }: Copies,
  seen: Set<string>,
  numbers: readonly number[],
): SharedWatch {
  let deadline = 0;
  return {
    idleStatements,
    record: (executed) => {
      const count = seen.size;
      for (const [index, number] of numbers.entries())
        seen.add(`${number} ${describeBehavior(executed, index)}`);
      if (seen.size > count) deadline = performance.now() + 2 * watchMs;
    },
    finish: () => sleep(Math.max(0, deadline - performance.now())),
  };
}

/** Returns a call's statements, the kinds of their responses, and its status. */
function describeBehavior({ steps, ended }: ExecutedInterleaving, index: number): string {
  const own = steps.filter(({ participantIndex }) => participantIndex === index);
  const responses = steps.flatMap((step) => step.responses.filter(([owner]) => owner === index));
  return JSON.stringify([
    own.map(({ statement }) => toStatementShape(statement.text)),
    responses.map(([, response]) => ("done" in response ? response.done : response.refused)),
    ended[index] && formatCallStatus(ended[index]),
  ]);
}
