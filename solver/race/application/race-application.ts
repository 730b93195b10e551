import type { Race } from "@receipts/formats/solver/race.ts";
import type { Varying } from "../explore/varying.ts";
import { rulesJudge } from "../file/rules.ts";
import { computingMsMax, watchMs } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import type { Port } from "../proxy/listen.ts";
import { type Proxied, raceThroughProxy } from "../proxy/proxied-race.ts";
import type { ProxiedOptions } from "../proxy/racing.ts";
import { untilSilent } from "../proxy/silence.ts";
import { makeSwitchboard, openPort, type Switchboard } from "../proxy/switchboard.ts";
import type { Judge } from "../race-level.ts";
import type { FileOptions } from "../race-transactions.ts";
import { notesText } from "../report/text.ts";
import { withChangedTables } from "../result/changed-tables.ts";
import { passes } from "../result/errors.ts";
import { writeRace } from "../result/write-race.ts";
import { inDatabase } from "../run/database.ts";
import {
  exceptionCheck,
  type SerialOptions,
  serialJudge,
  withDefaultRules,
  withErrorRule,
} from "../serial.ts";
import { type ApplicationCall, commandCall, requestCall } from "./callers.ts";
import { maskedColumnsNote, statusText, watchCoverage } from "./coverage.ts";
import { environmentOf } from "./environment.ts";
import { makeProcesses } from "./processes.ts";
import { runSetup } from "./run-setup.ts";
import { unreachableHint } from "./sandbox.ts";
import type { Settings } from "./settings.ts";

export type ApplicationOptions = Omit<FileOptions, "logs" | "onViolation"> & {
  /** Called when an order is broken and the race goes on. */
  readonly onViolation?: (() => void) | undefined;
  /** The working directory of the commands. */
  readonly directory: string;
  /** How long the idle application is watched. Tests shorten it. */
  readonly watchMs?: number;
  /** Called when a stage before the first order begins. */
  readonly onStage?: ((stage: string) => void) | undefined;
};

const outsideNote =
  "Only the database was reset and raced. State in the application's memory, in files or in other services was not.";

/** How long a server that already listens may keep computing before the race begins. */
const bootMsMax = computingMsMax / 4;

/** Sets up an application in a temporary database, races its calls through the proxy, and stops its processes. */
export function raceApplication(
  host: string,
  settings: Settings,
  options: ApplicationOptions,
): Promise<Race> {
  return inDatabase(host, async (place) => {
    const processes = makeProcesses(options.directory);
    const board = makeSwitchboard(place);
    const ports: Port[] = [];
    try {
      options.onStage?.("running the setup");
      if (settings.setup !== undefined) await runSetup(settings.setup, processes, place);
      const calls: ApplicationCall[] = [];
      for (const call of settings.calls) {
        const port = await openPort(board, call.name);
        ports.push(port);
        const launcher = { processes, env: environmentOf(port, place.database) };
        calls.push(
          "command" in call
            ? commandCall(call.name, call.command, launcher)
            : requestCall(call, settings.serve ?? "", launcher),
        );
      }
      options.onStage?.("starting the application");
      await bootServers(board, calls);
      options.onStage?.("warming up");
      const proxying = {
        ...proxyOptions(board, calls, settings),
        watchMs: options.watchMs ?? watchMs.application,
      };
      return await raceThroughProxy(board, proxying, (proxied) =>
        raceLevels(proxied, calls, settings, options),
      );
    } finally {
      await processes.stopAll();
      for (const port of ports) port.close();
    }
  });
}

/** Starts the servers that are not running, one at a time, since each may migrate the database when it starts. */
async function bootServers(board: Switchboard, calls: readonly ApplicationCall[]): Promise<void> {
  for (const call of calls.filter(({ isDown }) => isDown())) {
    await call.boot();
    // A server may listen before its workers have loaded the application.
    await untilSilent(board, call.isComputing, bootMsMax);
  }
}

function proxyOptions(
  board: Switchboard,
  calls: readonly ApplicationCall[],
  { logs, restart }: Settings,
): Omit<ProxiedOptions, "watchMs"> {
  return {
    works: calls,
    areSeparate: true,
    logs,
    restarts: restart,
    before: async ({ unfinished, reset }) => {
      const stopping = calls.filter(({ name }) => restart || unfinished.includes(name));
      await Promise.all(stopping.map(({ stop }) => stop()));
      if (!calls.some(({ isDown }) => isDown())) return;
      // A server may load rows when it starts.
      await reset();
      await bootServers(board, calls);
    },
    silent: (who) =>
      `${calls[who]?.name} sent no statement to the race's database, so nothing was tested. Check the call, and that the application reads DATABASE_URL or the PG* variables.${unreachableHint()} It ended with ${calls[who]?.lastEnd()}`,
    resetHint: restart
      ? "Clear files and other services in the command that starts the server."
      : "Pass --restart to start the application again for every interleaving.",
  };
}

async function raceLevels(
  proxied: Proxied,
  calls: readonly ApplicationCall[],
  { title, rules }: Settings,
  options: ApplicationOptions,
): Promise<Race> {
  const { source, levels, onRun, runsMax, stopsAtFirst, isEach = false } = options;
  const { world, before } = proxied;
  const varying: Varying = { columns: new Set(), places: new Set() };
  const transactions = calls.map(({ name }) => name);
  const head = {
    source,
    title,
    transactions,
    rules: rules.map(({ name, text }) => ({ name, sql: text })),
  };
  const write = (found: Parameters<typeof writeRace>[2]) => {
    const written = withChangedTables(writeRace(world, head, found, varying));
    return rules.length > 0 ? withErrorRule(written) : withDefaultRules(written);
  };
  const explored = [];
  for (const level of levels) {
    const coverage = watchCoverage(calls);
    const own = judgeOf(proxied, rules, { level, varying, before, comparesResults: true });
    const stuck = new Set<string>();
    const found = await proxied.explore({
      runsMax,
      stopsAtFirst,
      isEach,
      level,
      varying,
      before,
      statusOf: statusText,
      judge: coverage.watched(own.judge),
      onStuck: (why) => why.forEach((each) => void stuck.add(`${each}.`)),
      onRun: (runs) => onRun?.(level, runs),
      onViolation: options.onViolation,
    });
    const isPass = passes(write([{ level, ...found }]));
    const emptiness = isPass ? coverage.emptiness() : undefined;
    if (emptiness !== undefined)
      throw new RaceProblem(`${emptiness}${notesText(found.notes ?? [])}`.trimEnd());
    const notes = [
      ...[...stuck].sort(),
      ...(found.notes ?? []),
      ...(isPass ? [...coverage.notes(), ...own.notes(), outsideNote] : []),
    ];
    explored.push({ level, ...found, notes });
    if (found.isBroken && stopsAtFirst === true) break;
  }
  return write(explored);
}

/** With rules, a call that fails as in no serial order breaks one more rule, which follows them in the list. */
function judgeOf(
  { world, calls }: Proxied,
  rules: Settings["rules"],
  serial: SerialOptions,
): { readonly judge: Judge; readonly notes: () => readonly string[] } {
  if (rules.length === 0) {
    return {
      judge: serialJudge(world, calls, serial),
      notes: () => maskedColumnsNote(world.schema, serial.varying),
    };
  }
  // The place of a rule takes that of its line in a file.
  const placed = rules.map((rule, line) => ({ ...rule, line }));
  const own = rulesJudge(
    world.observer,
    calls.map(({ name }) => name),
    placed,
  );
  const isUnexpected = exceptionCheck(world, calls, serial);
  const judge: Judge = async (ran) => {
    const broken = await own.judge(ran).catch((error: unknown) => {
      if (!(error instanceof RaceProblem)) throw error;
      throw new RaceProblem(`The rule "${rules[error.line ?? 0]?.name}": ${error.message}`);
    });
    return broken.length === 0 && (await isUnexpected(ran)) ? [rules.length] : broken;
  };
  return { judge, notes: own.notes };
}
