import { getOutgoingSteps, getPasses } from "@receipts/formats/solver/race-graph.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { expect } from "vitest";
import { connect, isServerError, textTypeParsers } from "../database/session.ts";
import type { RaceServer } from "../database/start-server.ts";
import { withTemporaryDatabase } from "../database/temporary-database.ts";
import { buildRaceResult } from "../result/build-result.ts";
import type { RaceResult } from "../result/race-result.ts";
import { openDatabaseState } from "../scheduler/database-state.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import type { LevelOptions } from "./options.ts";
import { programRule, programSchema, type RaceProgram } from "./programs.testing.ts";
import { raceLevel } from "./race-level.ts";

type Search = (options: Partial<LevelOptions>) => Promise<{ race: RaceResult; runs: number }>;

/**
 * Expects the reduction to find the same tree of interleavings as running all of them. With `countsTableRuns`, returns
 * how many runs it saves over judging conflicts by tables.
 */
export function compareSearches(
  server: RaceServer,
  program: RaceProgram,
  countsTableRuns = false,
): Promise<number> {
  return withProgram(server, program, async (search) => {
    // The reduced search goes first, because the exhaustive one takes thousands of runs to reveal a polling loop.
    const reduced = await search({
      onFailedAssumption: ({ assumption, message }) =>
        expect(assumption, message).not.toBe("rowsIndependent"),
    });
    const exhaustive = await search({ reduction: "none" });
    // This note would mean that a misprediction was detected and the reduction was disabled.
    expect(String(reduced.race.levels[0]?.notes)).not.toContain("No interleaving was skipped");
    const [reducedReason, reason] = [reduced, exhaustive].map(
      ({ race }) => race.levels[0]?.undecided,
    );
    // A call may poll for a lock whose holder waits for that call. Both searches then stop, at different points.
    const livelockPattern = /^a loop does not end/;
    if (livelockPattern.test(reason ?? "")) expect(reducedReason).toMatch(livelockPattern);
    else {
      expect(reason).toBeNull();
      expect(summarizeRace(reduced.race)).toEqual(summarizeRace(exhaustive.race));
    }
    return countsTableRuns ? (await search({ reduction: "tables" })).runs - reduced.runs : 0;
  });
}

/** Sets up a program's database, and passes `work` a function that explores the program. */
export function withProgram<Result>(
  server: RaceServer,
  {
    level,
    participants,
    schema = programSchema,
    rule = programRule,
    logs,
    isSqlOnly = true,
  }: RaceProgram,
  work: (search: Search) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDatabase(server.directory, async (address) => {
    const client = await connect(address);
    await client.query(schema);
    await client.end();
    const dbState = await openDatabaseState(address, {
      participantCount: participants.length,
      logs,
    });
    let runId = 1_000_000;
    const before = () => {
      runId += 1;
    };
    const calls = participants.map((statements, index) =>
      createCall(statements, index, () => runId),
    );
    const checkRules = async () => {
      const { rows } = await dbState.observer.query({ text: rule, rowMode: "array" });
      return rows[0]?.[0] === true ? [] : [0];
    };
    const search: Search = async (options) => {
      const varying = { columns: new Set<string>(), positions: new Set<string>() };
      const outsideDependence = isSqlOnly ? "impossible" : "possible";
      const defaults: LevelOptions = {
        level,
        checkRules,
        before,
        varying,
        outsideDependence,
        runsMax: 2000,
      };
      const levelResult = await raceLevel(dbState, calls, { ...defaults, ...options });
      const source = { path: "", sha256: "" };
      const head = { source, title: "", transactions: calls.map(({ name }) => name), rules: [] };
      const race = buildRaceResult(dbState, head, [{ level, ...levelResult }], varying);
      return { race, runs: levelResult.runs };
    };
    try {
      return await work(search);
    } finally {
      await dbState.close();
    }
  });
}

/** Returns a participant that continues after an error, so that failed transactions are explored too. */
function createCall(
  statements: readonly string[],
  participantIndex: number,
  getRunId: () => number,
): RaceCall {
  return {
    name: `side ${participantIndex}`,
    run: async (open) => {
      const connection = await open();
      let lastValue = "0";
      for (const statement of statements) {
        if (statement.startsWith("if-zero ") && lastValue !== "0") continue;
        const text = statement
          .replace(/^(?:poll|if-zero) /, "")
          .replace(":n", lastValue)
          .replace(":run", String(getRunId()));
        let rows: readonly object[] | undefined;
        do {
          const result = await connection
            .query({ text, types: textTypeParsers })
            .catch((error: unknown) => {
              if (!isServerError(error)) throw error;
            });
          rows = Reflect.get(result ?? {}, "rows");
        } while (statement.startsWith("poll ") && rows?.length === 0);
        lastValue =
          Object.values(rows?.[0] ?? {}).find((value) => /^\d+$/.test(value)) ?? lastValue;
      }
    },
  };
}

/**
 * Returns the counts of each exploration pass, and a digest of every statement, response and committed row in its
 * tree.
 */
function summarizeRace(race: RaceResult) {
  const digests = new Map<number, string>();
  const getDigest = (node: number): string => {
    const cachedDigest = digests.get(node);
    if (cachedDigest !== undefined) return cachedDigest;
    const steps = getOutgoingSteps(race, node).map(({ committed, nextNode, ...step }) => ({
      ...step,
      // Times and ids are masked only where an interleaving was repeated, so only the number of these rows is
      // compared.
      committed: committed.map(({ name, rows }) =>
        /early|exact|token/.test(name) ? rows.length : rows,
      ),
      next: getDigest(nextNode),
    }));
    const text = JSON.stringify(steps.length > 0 ? steps : race.nodes[node]);
    digests.set(node, sha256(text));
    return getDigest(node);
  };
  return race.levels
    .flatMap(getPasses)
    .map(({ start, overlap: _, ...pass }) => ({ ...pass, tree: getDigest(start) }));
}
