import { formatCount } from "@receipts/formats/text/plural.ts";
import { watchMs as defaultWatchMs } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import { readIgnoredTables } from "../../database/ignored-tables.ts";
import { readLogTables } from "../../database/log-tables.ts";
import { findFalseRules } from "../../drivers/sql-rules.ts";
import { urlVariable } from "../applications/environment.ts";
import { fillValues } from "../applications/fill-values.ts";
import { formatStatus } from "../applications/http.ts";
import type { CommandSettings } from "../applications/parse-call.ts";
import { reserveChosenPort, reservePort } from "../applications/ports.ts";
import { type ApplicationOptions, withApplication } from "../applications/race-application.ts";
import type { Prepared } from "../applications/run-prepare.ts";
import { getUnreachableHint } from "../applications/sandbox.ts";
import type { ApplicationSettings } from "../applications/settings.ts";
import type { Adapter, AdapterReport } from "./adapter.ts";
import { racePair } from "./bring-session.ts";
import { describeRequest, type ScannedRequest } from "./choose-races.ts";
import { type Copies, openCopies } from "./copies.ts";
import { finishRecording } from "./finish-recording.ts";
import { type RaceAllOptions, type RaceSummary, raceAll } from "./race-all.ts";
import type { PairTask } from "./race-log.ts";
import { raceOnOneRow } from "./race-on-one-row.ts";
import { confirmRejection, raceIfAccepted } from "./race-rejected.ts";
import type { Racer, RequestPair } from "./race-requests.ts";
import { type Recording, recordRequests } from "./record.ts";
import { createOutputHider } from "./redact.ts";
import { createRaceCountdown } from "./remaining-races.ts";
import {
  createStateReader,
  getSqlName,
  type SavedState,
  type StateReader,
} from "./saved-states.ts";
import {
  formatNumbers,
  formatShownRoutes,
  type ScannedRace,
  type ScanResult,
} from "./scan-result.ts";
import { findTablePairs } from "./table-pairs.ts";

export type ScanOptions = Omit<ApplicationOptions, "onRun"> &
  Pick<RaceAllOptions, "isMissing"> & {
    readonly command: CommandSettings;
    readonly adapter?: Adapter | undefined;
    /** What to do if the scan command sends no request. */
    readonly noRequestAdvice: string;
    /** Called when the scan command has failed, with the end of its output. */
    readonly onCommandFailure: (failure: string) => void;
    /** Called before the first race and after each, with what is known so far. */
    readonly onProgress: (scan: ScanResult) => void;
    /** Called now and then with a line for a log. It depends on no clock, so that the log is reproducible. */
    readonly onMilestone?: ((text: string) => void) | undefined;
  };

type AdaptedRecording = Recording & { readonly adapterReport: AdapterReport | undefined };

/** How many requests, and how many races, lie between two milestones. */
const milestoneIntervals = { requests: 50, races: 10 };

const pairTasks = { racePair, raceIfAccepted, confirmRejection };

/** Starts an application, records the requests of the scan command, races those that wrote, and stops it. */
export async function scanApplication(
  socketDirectory: string,
  settings: ApplicationSettings,
  options: ScanOptions,
): Promise<ScanResult> {
  const { serve = "" } = settings;
  const { watchMs = defaultWatchMs.application, onStage } = options;
  const { port, release } = await (options.port ? reserveChosenPort(options.port) : reservePort());
  return withApplication(socketDirectory, settings, { ...options, port }, async (prepared) => {
    const filled = fillValues({ ...settings, calls: [options.command] }, prepared.values);
    const reader = createStateReader(prepared.proxy.address);
    try {
      onStage?.("starting the application");
      const adapter = await options.adapter?.open(prepared.proxy.address, port);
      const serverEnv = Object.entries(adapter?.getServerEnv?.(prepared.values) ?? {});
      const adapted = { ...prepared, values: new Map([...prepared.values, ...serverEnv]) };
      const observed = await recordRequests(
        prepared.proxy,
        { ...options.command, ...filled.calls[0] },
        {
          ...adapted,
          serve,
          reader,
          port,
          commandEnv: adapter?.env,
          watchMs: 2 * watchMs,
          onRequest: (count) => {
            onStage?.(`recording request ${count}`);
            if (count === 1 || count % milestoneIntervals.requests === 0)
              options.onMilestone?.(`recording request ${count}`);
          },
        },
      );
      const adapterReport = await adapter?.finish();
      const copies = await openCopies(adapted, { serve, reader, watchMs });
      const finished = await finishRecording(observed, copies);
      const revision = adapter?.revise?.(finished);
      const recording = { ...finished, ...revision, adapterReport };
      const notes = [prepared, filled, adapterReport, revision].flatMap(
        (each) => each?.notes ?? [],
      );
      return await raceRecording(recording, { ...prepared, notes, copies, settings }, options);
    } finally {
      await reader.disconnect();
    }
  }).finally(release);
}

async function raceRecording(
  recording: AdaptedRecording,
  {
    copies,
    settings,
    ...prepared
  }: Prepared & { readonly copies: Copies; readonly settings: ApplicationSettings },
  options: ScanOptions,
): Promise<ScanResult> {
  const requests = recording.requests.map(describeRequest);
  if (!requests.some(({ hasWritten }) => hasWritten))
    throw createNoWriteError(recording, requests, options);
  await assertValidSettings(copies.reader, requests, settings);
  if (recording.failure !== undefined)
    options.onCommandFailure(createOutputHider(requests)(recording.failure));
  const getSettings = (state: SavedState) => omitAbsentTables(settings, state, requests);
  const racer: Racer = { copies, recorded: requests, getSettings, options, watched: new Set() };
  const toResult = ({ leftOut, counts, notes, ...summary }: RaceSummary): ScanResult => ({
    ...summary,
    leftOut: [...recording.leftOut, ...leftOut].sort((one, other) => one.number - other.number),
    counts: { recorded: requests.length + recording.leftOut.length, ...counts },
    commandFailure: recording.failure,
    wroteBetweenRequests:
      recording.strayWrites.length > 0 || recording.adapterReport?.hasBypass === true,
    notes: [...prepared.notes, ...getStrayWriteNote(recording), ...notes],
    origin: { initial: recording.initial, values: prepared.values, getSettings },
  });
  const tablePairs = findTablePairs(requests);
  const countRemaining = await createRaceCountdown(requests, tablePairs);
  let [raceCount, nextMilestone] = [0, 0];
  const run = (pair: RequestPair, task: PairTask, earlier?: ScannedRace) => {
    const remaining = countRemaining(pair, typeof task !== "string");
    if (raceCount >= nextMilestone) {
      options.onMilestone?.(`${formatCount(raceCount, "race")} run, about ${remaining} left`);
      nextMilestone += milestoneIntervals.races;
    }
    return runRace(racer, pair, remaining, (reporting) =>
      typeof task === "string"
        ? pairTasks[task](reporting, pair, earlier)
        : raceOnOneRow(reporting, pair, task.table),
    );
  };
  const summary = await raceAll(requests, run, {
    tablePairs,
    isMissing: options.isMissing,
    onProgress: (known) => {
      raceCount = known.races.length;
      options.onProgress(toResult(known));
    },
  });
  return toResult(summary);
}

/** Runs one race, and reports its progress. */
function runRace(
  racer: Racer,
  pair: RequestPair,
  remaining: number,
  runTask: (racer: Racer) => Promise<ScannedRace | undefined>,
): Promise<ScannedRace | undefined> {
  const { onStage } = racer.options;
  const stage = `about ${remaining} left; racing ${formatNumbers(pair)} ${formatShownRoutes(pair)}`;
  const onRun = (_: string, runs: number) => onStage?.(`${stage}: ${runs} interleavings run`);
  onStage?.(stage);
  const options = { ...racer.options, onStage: undefined, onRun };
  return runTask({ ...racer, options });
}

function getStrayWriteNote({ strayWrites: [strayWrite] }: Recording): readonly string[] {
  if (strayWrite === undefined) return [];
  return [`The first write between requests followed #${strayWrite.number}: ${strayWrite.shape}`];
}

function createNoWriteError(
  { leftOut, failure, serverOutput, adapterReport }: AdaptedRecording,
  requests: readonly ScannedRequest[],
  { noRequestAdvice }: ScanOptions,
): RaceProblem {
  const rejected = requests.find(({ status }) => status >= 400);
  const hide = createOutputHider(requests);
  const isSilent = requests.every(({ statements }) => statements.length === 0);
  const causes = [
    requests.length + leftOut.length === 0 &&
      `The scan command sent no request to $${urlVariable}. ${noRequestAdvice}${getUnreachableHint()}`,
    leftOut[0] &&
      `Request ${leftOut[0].number} (${leftOut[0].shownRoute}) was left out: ${leftOut[0].reason}.`,
    rejected &&
      `Request ${rejected.number} (${rejected.shownRoute}) got ${formatStatus(rejected.status)}.`,
    isSilent &&
      "The application sent no statement. Make it read DATABASE_URL or the PG* variables.",
    "Scan a command whose requests change data.",
  ];
  const cause = [causes.find(Boolean), ...(adapterReport?.notes ?? [])].join(" ");
  return new RaceProblem(
    `No request that can be raced wrote to the database, so nothing was tested. ${cause}${failure === undefined ? "" : ` The scan command failed with ${hide(failure)}`}${hide(serverOutput)}`,
  );
}

/** Throws if a rule or the name of a table is wrong. If the schema has changed, only each race can tell. */
async function assertValidSettings(
  reader: StateReader,
  requests: readonly ScannedRequest[],
  { rules, logs, ignoredTables }: ApplicationSettings,
): Promise<void> {
  const { schema } = await reader.read();
  if (requests.some(({ before }) => before.schema !== schema)) return;
  await readLogTables(reader.getLive().client, logs);
  await readIgnoredTables(reader.getLive().client, ignoredTables);
  await findFalseRules(reader.getLive().client, rules);
}

/** Removes the names of the tables that exist only in other states. */
function omitAbsentTables(
  settings: ApplicationSettings,
  state: SavedState,
  requests: readonly ScannedRequest[],
): ApplicationSettings {
  const has = ({ schema: { definition } }: SavedState, name: string) =>
    definition.tables.some((table) => [table.name, getSqlName(definition, table)].includes(name));
  const applies = (name: string) =>
    has(state, name) || !requests.some(({ after }) => has(after, name));
  return {
    ...settings,
    logs: settings.logs.filter(applies),
    ignoredTables: settings.ignoredTables?.filter(applies),
  };
}
