import type { Race } from "@receipts/formats/solver/race.ts";
import { watchMs } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import { withTemporaryDatabase } from "../../database/temporary-database.ts";
import {
  createExceptionCheck,
  createSerialChecker,
  type SerialOptions,
  withDefaultRules,
  withErrorRule,
} from "../../drivers/serial.ts";
import { createFileRuleChecker, type FileRuleChecker } from "../../drivers/sql-rules.ts";
import { buildRaceResult } from "../../result/build-result.ts";
import { withChangedTables } from "../../result/changed-tables.ts";
import {
  getInconclusiveNotes,
  type InconclusiveRules,
} from "../../result/text/inconclusive-rules.ts";
import { getMaskedColumnsNote } from "../../result/text/masked-columns.ts";
import { renderNotes } from "../../result/text/text.ts";
import { getUntestedNotes, type RuleReads } from "../../result/text/untested-rules.ts";
import { isPassingRace } from "../../result/verdict.ts";
import type { VaryingValues } from "../../scheduler/varying.ts";
import type { RuleChecker } from "../../search/options.ts";
import type { RaceFileOptions } from "../files/race-transactions.ts";
import type { ProxyPort } from "../proxy/listen.ts";
import { type ProxiedRace, raceThroughProxy } from "../proxy/proxied-race.ts";
import { createProxyState, type ProxyState } from "../proxy/proxy-state.ts";
import type { ProxiedOptions } from "../proxy/race-state.ts";
import { waitUntilSilent } from "../proxy/silence.ts";
import type { ApplicationCall } from "./calls.ts";
import { formatCallStatus, trackCallCoverage } from "./coverage.ts";
import { urlVariable } from "./environment.ts";
import { fillValues } from "./fill-values.ts";
import { openCalls } from "./open-calls.ts";
import { createProcessManager, type ProcessManager } from "./processes.ts";
import { type Prepared, runPrepare } from "./run-prepare.ts";
import { runSetup } from "./run-setup.ts";
import { getUnreachableHint } from "./sandbox.ts";
import { bootMsMax } from "./server-copy.ts";
import type { ApplicationSettings } from "./settings.ts";

export type ApplicationOptions = Omit<RaceFileOptions, "logs" | "onViolation"> & {
  /** Called when an interleaving breaks a rule while the race is still running. */
  readonly onViolation?: (() => void) | undefined;
  /** The working directory of the commands. */
  readonly directory: string;
  /** How long to watch the idle application for background queries, in milliseconds. Tests use a shorter time. */
  readonly watchMs?: number | undefined;
  /** Called at the start of each preparation stage, such as running the setup or warming up. */
  readonly onStage?: ((stage: string) => void) | undefined;
};

const externalStateNote =
  "Only the database was reset and raced. State in the application's memory, in files or in other services was not.";

/**
 * Sets up an application in a temporary database, runs every interleaving of its calls (requests or commands) through
 * a PostgreSQL proxy, and then stops its processes.
 */
export function raceApplication(
  socketDirectory: string,
  settings: ApplicationSettings,
  options: ApplicationOptions,
): Promise<Race> {
  return withTemporaryDatabase(socketDirectory, async (address) => {
    const processes = createProcessManager(options.directory, options.mode?.replay);
    const proxy = createProxyState(address);
    const ports: Pick<ProxyPort, "close">[] = [];
    try {
      const { values, notes } = await prepareDatabase(proxy, processes, settings, options);
      const filled = fillValues(settings, values);
      const calls = await openCalls(proxy, filled.calls, {
        serve: settings.serve,
        processes,
        values,
        onOpen: (port) => ports.push(port),
      });
      options.onStage?.("starting the application");
      await bootServers(proxy, calls);
      options.onStage?.("warming up");
      const proxyOptions = {
        ...createProxyOptions(proxy, calls, settings),
        stepsMax: options.stepsMax,
        mode: options.mode,
        watchMs: options.watchMs ?? watchMs.application,
      };
      return await raceThroughProxy(proxy, proxyOptions, (proxiedRace) =>
        raceLevels(
          proxiedRace,
          calls,
          { ...settings, notes: [...notes, ...filled.notes] },
          options,
        ),
      );
    } finally {
      await processes.stopAll();
      for (const port of ports) port.close();
    }
  });
}

/** Runs the setup and the prepare command, which create the initial state of every interleaving. */
async function prepareDatabase(
  proxy: ProxyState,
  processes: ProcessManager,
  { setup, prepare, serve = "" }: ApplicationSettings,
  { onStage }: ApplicationOptions,
): Promise<Prepared> {
  onStage?.("running the setup");
  const values =
    setup === undefined
      ? new Map<string, string>()
      : await runSetup(setup, processes, proxy.address);
  if (prepare === undefined) return { values, notes: [] };
  onStage?.("running the prepare command");
  return runPrepare(proxy, { prepare, serve, processes, values });
}

/** Starts the servers that are not running, one at a time, since each may migrate the database when it starts. */
async function bootServers(proxy: ProxyState, calls: readonly ApplicationCall[]): Promise<void> {
  for (const call of calls.filter(({ needsBoot }) => needsBoot())) {
    await call.boot();
    // A server may listen before its workers have loaded the application.
    await waitUntilSilent(proxy, call.isComputing, bootMsMax);
  }
}

function createProxyOptions(
  proxy: ProxyState,
  calls: readonly ApplicationCall[],
  { logs, restart }: ApplicationSettings,
): Omit<ProxiedOptions, "watchMs"> {
  return {
    proxiedCalls: calls,
    hasSeparateMemory: true,
    logs,
    restartsApplication: restart,
    before: async ({ unfinished, reset }) => {
      const callsToStop = calls.filter(({ name }) => restart || unfinished.includes(name));
      await Promise.all(callsToStop.map(({ stop }) => stop()));
      if (!calls.some(({ needsBoot }) => needsBoot())) return;
      // A server may load rows when it starts.
      await reset();
      await bootServers(proxy, calls);
    },
    formatSilentCallError: (participantIndex) =>
      `${calls[participantIndex]?.name} sent no statement to the race's database, so nothing was tested. Check the call, that a command sends its requests to $${urlVariable}, and that the application reads DATABASE_URL or the PG* variables.${getUnreachableHint()} It ended with ${calls[participantIndex]?.describeLastOutcome()}`,
    resetHint: restart
      ? "Clear files and other services in the command that starts the server."
      : "Pass --restart to start the application again for every interleaving.",
  };
}

async function raceLevels(
  proxiedRace: ProxiedRace,
  calls: readonly ApplicationCall[],
  { title, rules, notes: preparationNotes }: ApplicationSettings & Pick<Prepared, "notes">,
  options: ApplicationOptions,
): Promise<Race> {
  const { source, levels, onRun, runsMax, stopsAtFirst, isExhaustive = false } = options;
  const { dbState, before } = proxiedRace;
  const varying: VaryingValues = { columns: new Set(), positions: new Set() };
  const transactions = calls.map(({ name }) => name);
  const resultHeader = {
    source,
    title,
    transactions,
    rules: rules.map(({ name, text }) => ({ name, sql: text })),
  };
  const buildResult = (exploredLevels: Parameters<typeof buildRaceResult>[2]) => {
    const race = withChangedTables(buildRaceResult(dbState, resultHeader, exploredLevels, varying));
    return rules.length > 0 ? withErrorRule(race) : withDefaultRules(race);
  };
  const levelResults = [];
  for (const level of levels) {
    const coverage = trackCallCoverage(calls);
    const ruleReads = rules.map(({ name }): RuleReads => ({ name, relations: new Set() }));
    const checker = createChecker(proxiedRace, rules, ruleReads, {
      level,
      varying,
      before,
      comparesResults: true,
    });
    const stuckReasons = new Set<string>();
    const inconclusive: InconclusiveRules = new WeakMap();
    const levelResult = await proxiedRace.explore({
      runsMax,
      stopsAtFirst,
      isExhaustive,
      level,
      varying,
      before,
      formatStatus: formatCallStatus,
      checkRules: coverage.wrapChecker(checker.checkRules),
      onStuck: (reasons) => reasons.forEach((reason) => void stuckReasons.add(`${reason}.`)),
      onOutcome: (end) => inconclusive.set(end, checker.getInconclusiveRules()),
      onRun: (runs) => onRun?.(level, runs),
      onViolation: options.onViolation,
    });
    const isPassing = isPassingRace(buildResult([{ level, ...levelResult }]));
    const vacuousReason = isPassing ? coverage.explainVacuousPass() : undefined;
    if (vacuousReason !== undefined)
      throw new RaceProblem(
        `${vacuousReason}${renderNotes([...preparationNotes, ...coverage.getRequestNotes(), ...(levelResult.notes ?? [])])}`.trimEnd(),
      );
    const explorationNotes = [...[...stuckReasons].sort(), ...(levelResult.notes ?? [])];
    const notes = isPassing
      ? [
          ...getUntestedNotes(ruleReads, levelResult, dbState.schema.tables),
          ...explorationNotes,
          ...getInconclusiveNotes(rules, levelResult, inconclusive),
          ...preparationNotes,
          ...coverage.getRequestNotes(),
          ...coverage.getNotes(),
          ...checker.getNotes(),
          externalStateNote,
        ]
      : explorationNotes;
    levelResults.push({ level, ...levelResult, notes });
    if (levelResult.isBroken && stopsAtFirst === true) break;
  }
  return buildResult(levelResults);
}

/**
 * Creates the rule checker. With explicit rules, one extra rule is appended: it is broken when a call fails with an
 * error that no serial order produces.
 */
function createChecker(
  { dbState, calls }: ProxiedRace,
  rules: ApplicationSettings["rules"],
  ruleReads: readonly RuleReads[],
  serialOptions: SerialOptions,
): FileRuleChecker {
  if (rules.length === 0) {
    return {
      checkRules: createSerialChecker(dbState, calls, serialOptions),
      getInconclusiveRules: () => [],
      getNotes: () => getMaskedColumnsNote(dbState.schema, serialOptions.varying),
    };
  }
  // These rules have no line numbers, so each rule's index is used as its line number.
  const numberedRules = rules.map((rule, line) => ({ ...rule, line }));
  const checker = createFileRuleChecker(
    dbState.observer,
    calls.map(({ name }) => name),
    numberedRules,
    (ruleIndex, relations) => {
      for (const oid of relations) ruleReads[ruleIndex]?.relations.add(oid);
    },
  );
  const hasUnexpectedError = createExceptionCheck(dbState, calls, serialOptions);
  const checkRules: RuleChecker = async (executed) => {
    const brokenRules = await checker.checkRules(executed).catch((error: unknown) => {
      if (!(error instanceof RaceProblem)) throw error;
      throw new RaceProblem(`The rule "${rules[error.line ?? 0]?.name}": ${error.message}`);
    });
    return brokenRules.length === 0 && (await hasUnexpectedError(executed))
      ? [rules.length]
      : brokenRules;
  };
  return { ...checker, checkRules };
}
