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
  readonly isEach?: boolean;
  /** Whether to stop at the first interleaving that is broken. */
  readonly stopsAtFirst?: boolean | undefined;
  /** The tables whose row order does not matter. */
  readonly logs?: readonly string[] | undefined;
  /** Called once with the result so far, when an interleaving first breaks a rule while the race is still running. */
  readonly onViolation?: ((race: Race) => void) | undefined;
  /** Called after every interleaving. */
  readonly onRun?: ((level: RaceLevel["level"], runs: number) => void) | undefined;
};

/** Races a file's transactions in a temporary database, and returns the result. */
export function raceFile(host: string, file: RaceFile, options: RaceFileOptions): Promise<Race> {
  return withTemporaryDatabase(host, (address) => raceInDatabase(address, file, options));
}

async function raceInDatabase(
  address: DatabaseAddress,
  file: RaceFile,
  {
    source,
    levels,
    runsMax,
    isEach = false,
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
  const varying: VaryingValues = { columns: new Set(), places: new Set() };
  try {
    const types = await readTypeNames(dbState.observer);
    const calls = file.transactions.map((transaction) => createTransactionCall(transaction, types));
    const rules = file.rules.map(({ name, text }) => ({ name, sql: text }));
    const head = {
      source,
      title: file.title,
      transactions: file.transactions.map(({ name }) => name),
      rules,
    };
    const buildResult = (exploredLevels: Parameters<typeof buildRaceResult>[2]) => {
      const result = buildRaceResult(dbState, head, exploredLevels, varying);
      return rules.length > 0 ? result : withDefaultRules(result);
    };
    const levelResults = [];
    let isReported = false;
    for (const level of levels) {
      const checker = createFileRuleChecker(dbState.observer, head.transactions, file.rules);
      const checkRules =
        rules.length > 0
          ? checker.checkRules
          : createSerialChecker(dbState, calls, { level, varying });
      const levelResult = await raceLevel(dbState, calls, {
        level,
        checkRules,
        varying,
        isEach,
        runsMax,
        stopsAtFirst,
        onRun: (runs) => onRun?.(level, runs),
        onViolation: (partial) => {
          if (!isReported) onViolation?.(buildResult([{ level, ...partial }]));
          isReported = true;
        },
      });
      const isPass = !levelResult.isBroken && levelResult.undecided === undefined;
      const notes = [...(levelResult.notes ?? []), ...(isPass ? checker.notes() : [])];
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
