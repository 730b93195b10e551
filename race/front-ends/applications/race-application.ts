import { watchMs } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import { withTemporaryDatabase } from "../../database/temporary-database.ts";
import type { RaceBackend, RaceRun, RaceSettings } from "../../drivers/backend.ts";
import { runRace } from "../../drivers/run-race.ts";
import { withChangedTables } from "../../result/changed-tables.ts";
import type { RaceResult } from "../../result/race-result.ts";
import type { ProxyPort } from "../proxy/listen.ts";
import { raceThroughProxy } from "../proxy/proxied-race.ts";
import { createProxyState, type ProxyState } from "../proxy/proxy-state.ts";
import type { ProxiedOptions } from "../proxy/race-state.ts";
import { waitUntilSilent } from "../proxy/silence.ts";
import { createApplicationBackend } from "./backend.ts";
import type { ApplicationCall } from "./calls.ts";
import { urlVariable } from "./environment.ts";
import { fillValues } from "./fill-values.ts";
import { type OpenCallsOptions, openCalls } from "./open-calls.ts";
import { toLocalUrl } from "./ports.ts";
import { createProcessManager, type ProcessManager } from "./processes.ts";
import { type Prepared, runPrepare } from "./run-prepare.ts";
import { runSetup } from "./run-setup.ts";
import { getUnreachableHint } from "./sandbox.ts";
import { bootMsMax } from "./server-copy.ts";
import type { ApplicationSettings } from "./settings.ts";

export type ApplicationOptions = RaceSettings &
  Pick<ProxiedOptions, "stepsMax" | "mode" | "sharedWatch"> & {
    /** The working directory of the commands. */
    readonly directory: string;
    /** The reserved port of a scan's `$YICHUS_URL`. Every server is told that URL. */
    readonly port?: number | undefined;
    /** How long to watch the idle application for background queries, in milliseconds. Tests use a shorter time. */
    readonly watchMs?: number | undefined;
    /** Called at the start of each preparation stage, such as running the setup or warming up. */
    readonly onStage?: ((stage: string) => void) | undefined;
    /** Replaces the start of the servers. */
    readonly boot?: (proxy: ProxyState, calls: readonly ApplicationCall[]) => Promise<void>;
    readonly adaptBackend?: (backend: RaceBackend) => RaceBackend;
  };

/** An application whose setup and prepare command have run. */
export type PreparedApplication = Prepared &
  Pick<OpenCallsOptions, "processes" | "onOpen"> & { readonly proxy: ProxyState };

/** An application whose setup has run and whose servers listen. */
type StartedApplication = {
  readonly proxy: ProxyState;
  readonly calls: readonly ApplicationCall[];
  /** The notes of the preparation. */
  readonly notes: readonly string[];
};

/** Starts an application, runs every interleaving of its calls (requests or commands), and stops it. */
export async function raceApplication(
  socketDirectory: string,
  settings: ApplicationSettings,
  options: ApplicationOptions,
): Promise<RaceResult> {
  const start = async (prepared: PreparedApplication) => {
    const { proxy, notes } = prepared;
    const values = new Map([
      ...prepared.values,
      ...Object.entries(settings.recording?.values ?? {}),
    ]);
    const filled = fillValues(settings, values);
    const calls = await openCalls(proxy, filled.calls, {
      ...prepared,
      values,
      serve: settings.serve,
    });
    options.onStage?.("starting the application");
    await (options.boot ?? bootServers)(proxy, calls);
    return { proxy, calls, notes: [...notes, ...filled.notes] };
  };
  const { race, untested } = await withApplication(
    socketDirectory,
    settings,
    options,
    async (prepared) => raceFromCurrentState(await start(prepared), settings, options),
  );
  if (untested !== undefined) throw new RaceProblem(untested.message);
  return race;
}

/** Sets up an application in a temporary database behind a PostgreSQL proxy, runs `work`, and stops its processes. */
export function withApplication<Result>(
  socketDirectory: string,
  settings: ApplicationSettings,
  options: ApplicationOptions,
  work: (prepared: PreparedApplication) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDatabase(socketDirectory, async (address) => {
    const processes = createProcessManager(options.directory, options.mode?.replay);
    const proxy = createProxyState(address);
    const ports: Pick<ProxyPort, "close">[] = [];
    try {
      const prepared = await prepareDatabase(proxy, processes, settings, options);
      return await work({ ...prepared, proxy, processes, onOpen: (port) => ports.push(port) });
    } finally {
      await processes.stopAll();
      for (const port of ports) port.close();
    }
  });
}

/** Races the calls from the database's current contents. The application keeps running. */
export async function raceFromCurrentState(
  { proxy, calls, notes }: StartedApplication,
  settings: ApplicationSettings,
  options: ApplicationOptions,
): Promise<RaceRun> {
  options.onStage?.("warming up");
  const proxyOptions = {
    ...createProxyOptions(proxy, calls, settings),
    stepsMax: options.stepsMax,
    mode: options.mode,
    sharedWatch: options.sharedWatch,
    watchMs: options.watchMs ?? watchMs.application,
  };
  const { adaptBackend = (backend) => backend } = options;
  const run = await raceThroughProxy(proxy, proxyOptions, (proxied) =>
    runRace(adaptBackend(createApplicationBackend(proxied, calls, settings, notes)), {
      ...options,
      ignoredTables: settings.ignoredTables,
    }),
  );
  return { ...run, race: withChangedTables(run.race) };
}

/** Runs the setup and the prepare command, which create the initial state of every interleaving. */
async function prepareDatabase(
  proxy: ProxyState,
  processes: ProcessManager,
  { setup, prepare, serve = "" }: ApplicationSettings,
  { onStage, port }: ApplicationOptions,
): Promise<Prepared> {
  onStage?.("running the setup");
  const values = new Map(
    setup === undefined ? [] : await runSetup(setup, processes, proxy.address),
  );
  if (port !== undefined) values.set(urlVariable, toLocalUrl(port));
  if (prepare === undefined) return { values, notes: [] };
  onStage?.("running the prepare command");
  return runPrepare(proxy, { prepare, serve, processes, values, port });
}

/** Starts the servers that are not running, one at a time, since each may migrate the database when it starts. */
export async function bootServers(
  proxy: ProxyState,
  calls: readonly Pick<ApplicationCall, "needsBoot" | "boot" | "isComputing">[],
): Promise<void> {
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
