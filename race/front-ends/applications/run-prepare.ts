import { RaceProblem } from "../../common/problem.ts";
import { openPort } from "../proxy/link.ts";
import { listenDirectly } from "../proxy/listen.ts";
import type { ProxyState } from "../proxy/proxy-state.ts";
import { waitUntilSilent } from "../proxy/silence.ts";
import { createChildEnv, urlVariable, valuesVariable, withApplicationUrl } from "./environment.ts";
import { describeResponse, formatStatus } from "./http.ts";
import { formatOutput, type ProcessManager, type RunningCommand } from "./processes.ts";
import { openRelay, type Relay, type RelayedRequest, type RelayOptions } from "./relay.ts";
import { bootMsMax, createServerCopy, type ServerCopy } from "./server-copy.ts";
import type { RaceValues } from "./values.ts";
import { type ValuesFile, withValuesFile } from "./values-file.ts";

/** What a command needs to send requests to a copy of the application of its own. */
export type CommandContext = Pick<RelayOptions, "port"> & {
  readonly serve: string;
  readonly processes: ProcessManager;
  /** The values of the earlier commands. */
  readonly values: RaceValues;
  /** Variables for the command, but not for the server. */
  readonly commandEnv?: NodeJS.ProcessEnv | undefined;
};

type CommandServer = {
  readonly server: ServerCopy;
  readonly relay: Relay;
  /** Starts a command with the URLs of the relay and the database. */
  readonly start: (command: string, env?: NodeJS.ProcessEnv) => RunningCommand;
};

/** The values of the setup and the prepare command, and a note if one of the command's requests was rejected. */
export type Prepared = { readonly values: RaceValues; readonly notes: readonly string[] };

/** Runs the prepare command, and reads its values. */
export async function runPrepare(
  proxy: ProxyState,
  options: CommandContext & { readonly prepare: string },
): Promise<Prepared> {
  const prepared = await withCommandServer(proxy, options, ({ server, relay, start }) =>
    withValuesFile(proxy.address, async (file) =>
      readOutcome(start(options.prepare, { [valuesVariable]: file.path }), file, server, relay),
    ),
  );
  return { ...prepared, values: new Map([...options.values, ...prepared.values]) };
}

/**
 * Runs `work` with a copy of the application that is stopped afterwards. The calls' copies start later, so none of them
 * has cached rows from before the command.
 */
export async function withCommandServer<Result>(
  proxy: ProxyState,
  options: CommandContext & RelayOptions,
  work: (commandServer: CommandServer) => Promise<Result>,
): Promise<Result> {
  const { serve, processes, values } = options;
  const { host, database } = proxy.address;
  const [serverPort, commandPort] = [
    await openPort(proxy, "prepare"),
    await listenDirectly(host, () => undefined),
  ];
  const serverEnv = createChildEnv(serverPort, database, values);
  const server = createServerCopy(serve, { processes, env: serverEnv });
  const relay = await openRelay(server, options);
  // The server needs its clients' address for origin checks and absolute redirects.
  serverEnv[urlVariable] = relay.url;
  try {
    await server.boot();
    const env = withApplicationUrl(createChildEnv(commandPort, database, values), relay.url);
    const start: CommandServer["start"] = (command, more) =>
      processes.start(command, { ...env, ...options.commandEnv, ...more });
    const result = await work({ server, relay, start });
    // The server may still write after its last response.
    await waitUntilSilent(proxy, server.isComputing, bootMsMax);
    return result;
  } finally {
    relay.close();
    await server.stop();
    for (const port of [serverPort, commandPort]) port.close();
  }
}

/** Waits for the command, and reads its values. An error names the first rejected request, which is the likely cause. */
async function readOutcome(
  child: RunningCommand,
  file: ValuesFile,
  server: ServerCopy,
  relay: Relay,
): Promise<Prepared> {
  const exitStatus = await child.exited;
  const rejected = relay.takeRequests().find(({ response }) => (response.status ?? 500) >= 400);
  try {
    if (exitStatus !== 0) throw new RaceProblem(`The prepare command failed with ${exitStatus}.`);
    return { values: file.read(), notes: rejected === undefined ? [] : [formatNote(rejected)] };
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    const cause =
      rejected === undefined
        ? ""
        : ` ${rejected.label} got ${describeResponse(rejected.response)}.`;
    throw new RaceProblem(
      `${error.message}${cause}${formatOutput(child)}${server.formatOutput("\nThe server's")}`,
    );
  }
}

function formatNote({ label, response }: RelayedRequest): string {
  return `In the prepare command, ${label} got ${formatStatus(response.status)}, and the command continued. Check that this is intended.`;
}
