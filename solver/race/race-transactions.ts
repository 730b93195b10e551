import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import type { VaryingValues } from "./explore/varying.ts";
import { assertSomethingCommits } from "./file/commits.ts";
import type { RaceFile } from "./file/race-file.ts";
import { createFileRuleChecker } from "./file/rules.ts";
import { createTransactionCall, readTypeNames } from "./file/transaction-call.ts";
import { loadSetup } from "./load-setup.ts";
import { raceLevel } from "./race-level.ts";
import { buildRaceResult } from "./result/build-result.ts";
import { withTemporaryDatabase } from "./run/database.ts";
import { openDatabaseState } from "./run/database-state.ts";
import type { DatabaseAddress } from "./run/session.ts";
import { createSerialChecker, withDefaultRules } from "./serial.ts";

export type RaceFileOptions = {
  readonly source: Race["source"];
  readonly levels: readonly RaceLevel["level"][];
  readonly runsMax: number;
  /** Whether to run every interleaving instead of skipping equivalent ones. */
  readonly isExhaustive?: boolean;
  /** Whether to stop at the first interleaving that fails. */
  readonly stopsAtFirst?: boolean | undefined;
  /** The tables whose row order does not matter. */
  readonly logs?: readonly string[] | undefined;
  /** Called once with the result so far, when an interleaving first breaks a rule while the race is still running. */
  readonly onViolation?: ((race: Race) => void) | undefined;
  /** Called after every interleaving. */
  readonly onRun?: ((level: RaceLevel["level"], runs: number) => void) | undefined;
};

/** Runs every interleaving of a race file's transactions in a temporary database, and returns the result. */
export function raceFile(
  socketDirectory: string,
  file: RaceFile,
  options: RaceFileOptions,
): Promise<Race> {
  return withTemporaryDatabase(socketDirectory, (address) =>
    raceInDatabase(address, file, options),
  );
}

async function raceInDatabase(
  address: DatabaseAddress,
  file: RaceFile,
  {
    source,
    levels,
    runsMax,
    isExhaustive = false,
    onRun,
    stopsAtFirst,
    logs,
    onViolation,
  }: RaceFileOptions,
): Promise<Race> {
  await loadSetup(address, file.setup);
  const dbState = await openDatabaseState(address, {
    participantCount: file.transactions.length,
    logs,
  });
  const varying: VaryingValues = { columns: new Set(), positions: new Set() };
  try {
    const types = await readTypeNames(dbState.observer);
    const calls = file.transactions.map((transaction) => createTransactionCall(transaction, types));
    const rules = file.rules.map(({ name, text }) => ({ name, sql: text }));
    const resultHeader = {
      source,
      title: file.title,
      transactions: file.transactions.map(({ name }) => name),
      rules,
    };
    const buildResult = (exploredLevels: Parameters<typeof buildRaceResult>[2]) => {
      const result = buildRaceResult(dbState, resultHeader, exploredLevels, varying);
      return rules.length > 0 ? result : withDefaultRules(result);
    };
    const levelResults = [];
    let hasReportedViolation = false;
    for (const level of levels) {
      const checker = createFileRuleChecker(
        dbState.observer,
        resultHeader.transactions,
        file.rules,
      );
      const checkRules =
        rules.length > 0
          ? checker.checkRules
          : createSerialChecker(dbState, calls, { level, varying });
      const levelResult = await raceLevel(dbState, calls, {
        level,
        checkRules,
        varying,
        isExhaustive,
        runsMax,
        stopsAtFirst,
        onRun: (runs) => onRun?.(level, runs),
        onViolation: (partialResult) => {
          if (!hasReportedViolation) onViolation?.(buildResult([{ level, ...partialResult }]));
          hasReportedViolation = true;
        },
      });
      const isPassing = !levelResult.isBroken && levelResult.undecided === undefined;
      const notes = [...(levelResult.notes ?? []), ...(isPassing ? checker.getNotes() : [])];
      levelResults.push({ level, ...levelResult, notes });
      if (levelResult.isBroken && stopsAtFirst === true) break;
    }
    const race = buildResult(levelResults);
    assertSomethingCommits(file.transactions, race);
    return race;
  } finally {
    await dbState.close();
  }
}
