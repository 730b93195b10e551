import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { loadSetup } from "../../database/load-setup.ts";
import type { DatabaseAddress } from "../../database/session.ts";
import { withTemporaryDatabase } from "../../database/temporary-database.ts";
import { createSerialChecker, withDefaultRules } from "../../drivers/serial.ts";
import { createFileRuleChecker } from "../../drivers/sql-rules.ts";
import { buildRaceResult } from "../../result/build-result.ts";
import type { StatementSources } from "../../result/diagnosis/sources.ts";
import {
  getInconclusiveNotes,
  type InconclusiveRules,
} from "../../result/text/inconclusive-rules.ts";
import { getMaskedColumnsNote } from "../../result/text/masked-columns.ts";
import { getUntestedNotes, type RuleReads } from "../../result/text/untested-rules.ts";
import { openDatabaseState, type RaceDatabaseState } from "../../scheduler/database-state.ts";
import type { RaceMode } from "../../scheduler/race-mode.ts";
import type { VaryingValues } from "../../scheduler/varying.ts";
import { type ExploredLevel, isPassingExploration, raceLevel } from "../../search/race-level.ts";
import { assertSomethingCommits } from "./commits.ts";
import type { RaceFile } from "./race-file.ts";
import { createTransactionCall, readTypeNames } from "./transaction-call.ts";

export type RaceFileOptions = {
  readonly source: Race["source"];
  readonly levels: readonly RaceLevel["level"][];
  readonly runsMax: number;
  /** The maximum number of steps in one interleaving. */
  readonly stepsMax?: number | undefined;
  /** Whether to run every interleaving instead of skipping equivalent ones. */
  readonly isExhaustive?: boolean;
  /** Whether to stop at the first interleaving that fails. */
  readonly stopsAtFirst?: boolean | undefined;
  readonly mode?: RaceMode | undefined;
  /** The tables whose row order does not matter. */
  readonly logs?: readonly string[] | undefined;
  /** Called once with the result so far, when an interleaving first breaks a rule while the race is still running. */
  readonly onViolation?: ((race: Race) => void) | undefined;
  /** Collects the line of each statement, for the diagnosis. */
  readonly sources?: StatementSources | undefined;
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
    stepsMax,
    isExhaustive = false,
    onRun,
    stopsAtFirst,
    logs,
    onViolation,
    sources,
    mode,
  }: RaceFileOptions,
): Promise<Race> {
  await loadSetup(address, file.setup);
  const dbState = await openDatabaseState(address, {
    participantCount: file.transactions.length,
    logs,
    stepsMax,
    mode,
  });
  const varying: VaryingValues = { columns: new Set(), positions: new Set() };
  try {
    const types = await readTypeNames(dbState.observer);
    const calls = file.transactions.map((transaction) =>
      createTransactionCall(transaction, types, () => {
        const record = sources?.startRun(transaction.name);
        return (sql, line) => record?.(sql, `${source.path}:${line}`);
      }),
    );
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
      const checker = createChecker(dbState, file, varying);
      const checkRules =
        rules.length > 0
          ? checker.checkRules
          : createSerialChecker(dbState, calls, { level, varying });
      const levelResult = await raceLevel(dbState, calls, {
        level,
        checkRules,
        varying,
        isExhaustive,
        isSqlOnly: true,
        runsMax,
        stopsAtFirst,
        onOutcome: checker.onOutcome,
        onRun: (runs) => onRun?.(level, runs),
        onViolation: (partialResult) => {
          if (!hasReportedViolation) onViolation?.(buildResult([{ level, ...partialResult }]));
          hasReportedViolation = true;
        },
      });
      levelResults.push({ level, ...levelResult, notes: checker.getLevelNotes(levelResult) });
      if (levelResult.isBroken && stopsAtFirst === true) break;
    }
    const race = buildResult(levelResults);
    assertSomethingCommits(file.transactions, race);
    return race;
  } finally {
    await dbState.close();
  }
}

const untestedAdvice = "Check that the transactions make the changes that the rule is about.";

/** Creates the checker of a file's rules at one level, which also collects the notes about those rules. */
function createChecker(
  { observer, schema }: RaceDatabaseState,
  { transactions, rules }: RaceFile,
  varying: VaryingValues,
) {
  const reads = rules.map(({ name }): RuleReads => ({ name, relations: new Set() }));
  const names = transactions.map(({ name }) => name);
  const checker = createFileRuleChecker(observer, names, rules, (ruleIndex, relations) => {
    for (const oid of relations) reads[ruleIndex]?.relations.add(oid);
  });
  const inconclusive: InconclusiveRules = new WeakMap();
  const getLevelNotes = (level: ExploredLevel) =>
    isPassingExploration(level)
      ? [
          ...getUntestedNotes(reads, level, schema.tables, untestedAdvice),
          ...(level.notes ?? []),
          ...getInconclusiveNotes(rules, level, inconclusive),
          ...checker.getNotes(),
          ...(rules.length > 0
            ? []
            : getMaskedColumnsNote(schema, varying, schema.timeAndUuidColumns)),
        ]
      : [...(level.notes ?? []), ...checker.getFailureNotes()];
  const onOutcome = (end: RaceEnd) => void inconclusive.set(end, checker.getInconclusiveRules());
  return { checkRules: checker.checkRules, onOutcome, getLevelNotes };
}
