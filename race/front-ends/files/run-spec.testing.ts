import { connect } from "../../database/session.ts";
import { withTemporaryDatabase } from "../../database/temporary-database.ts";
import { openDatabaseState, type RaceDatabaseState } from "../../scheduler/database-state.ts";
import type { ExecutedStep } from "../../scheduler/executed-step.ts";
import type { RaceCall } from "../../scheduler/participant.ts";
import { runInterleaving } from "../../scheduler/run-interleaving.ts";
import { describeStatement } from "../../sql/describe.ts";
import type { IsolationSpec, SpecSession } from "./read-spec.testing.ts";

/** Runs each permutation and returns its events, in the format of `readExpected`. */
export function runSpec(
  directory: string,
  { setup, sessions, permutations }: IsolationSpec,
): Promise<readonly (readonly string[])[]> {
  return withTemporaryDatabase(directory, async (address) => {
    const client = await connect(address);
    // Send them one by one, since some cannot run inside a transaction.
    for (const sql of setup) await client.query(sql);
    await client.end();
    const dbState = await openDatabaseState(address, { participantCount: sessions.length });
    try {
      const results: (readonly string[])[] = [];
      for (const permutation of permutations)
        results.push(await runPermutation(dbState, sessions, permutation));
      return results;
    } finally {
      await dbState.close();
    }
  });
}

async function runPermutation(
  dbState: RaceDatabaseState,
  sessions: readonly SpecSession[],
  permutation: readonly string[],
): Promise<readonly string[]> {
  const findSessionIndex = (step: string) =>
    sessions.findIndex(({ steps }) => steps.some(({ name }) => name === step));
  const getStepSql = (step: string) =>
    sessions.flatMap(({ steps }) => steps).find(({ name }) => name === step)?.sql ?? "";
  /** A statement that only opens a transaction is not scheduled. */
  const scheduledSteps = permutation.filter(
    (step) => !describeStatement(getStepSql(step)).onlyBegins,
  );
  let isReady: boolean[] = [];
  let isInvalid = false;
  let index = 0;
  const calls = sessions.map(
    ({ name, setup }, sessionIndex): RaceCall => ({
      name,
      run: async (connect) => {
        const { query } = await connect();
        if (setup !== "") await query({ text: setup });
        for (const step of permutation.filter(
          (stepName) => findSessionIndex(stepName) === sessionIndex,
        )) {
          // A failed step does not end its session.
          await query({ text: getStepSql(step) }).catch((error: unknown) => {
            if (!(error instanceof Error && "code" in error)) throw error;
          });
        }
      },
    }),
  );
  const chosenSteps: (string | undefined)[] = [];
  const choose = (stepIndex: number, enabled: readonly number[]): number => {
    if (stepIndex === 0) {
      [index, chosenSteps.length, isReady] = [
        0,
        0,
        sessions.map(({ setup }) => setup === "" || describeStatement(setup).onlyBegins),
      ];
    }
    const unpreparedIndex = isReady.indexOf(false);
    if (unpreparedIndex >= 0) {
      isReady[unpreparedIndex] = true;
      chosenSteps.push(undefined);
      return unpreparedIndex;
    }
    const step = scheduledSteps[index] ?? "";
    index += 1;
    chosenSteps.push(step);
    if (enabled.includes(findSessionIndex(step))) return findSessionIndex(step);
    isInvalid = true;
    return enabled[0] ?? -1;
  };
  const options = {
    level: "read committed",
    choose,
    observedSteps: [],
    connectionsMax: 10,
  } as const;
  const { steps: executedSteps } = await runInterleaving(dbState, calls, options);
  return isInvalid ? ["invalid"] : toEvents(executedSteps, chosenSteps).toSorted();
}

function toEvents(
  executedSteps: readonly ExecutedStep[],
  steps: readonly (string | undefined)[],
): readonly string[] {
  const current = new Map<number, string>();
  return executedSteps.flatMap(({ participantIndex, responses }, stepIndex) => {
    const step = steps[stepIndex];
    if (step === undefined) return [];
    current.set(participantIndex, step);
    const events = responses.flatMap(([responderIndex, response]) => [
      `${current.get(responderIndex)}${responderIndex === participantIndex ? "" : " resumes"}`,
      ...("refused" in response ? [response.message] : []),
    ]);
    return responses.some(([responderIndex]) => responderIndex === participantIndex)
      ? events
      : [`${step} waits`, ...events];
  });
}
