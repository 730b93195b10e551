import { setTimeout as sleep } from "node:timers/promises";
import type { Read } from "../file/program.ts";
import { computingMsMax, idleMsMax } from "../limits.ts";
import { CallFailure, RaceProblem } from "../problem.ts";
import type { Work, WorkContext } from "../proxy/proxied-call.ts";
import { send } from "./http.ts";
import type { RequestSettings } from "./parse-call.ts";
import { type Address, findListener, reservePort } from "./ports.ts";
import type { Processes, Started } from "./processes.ts";
import { unreachableHint } from "./sandbox.ts";

/** A request with its own copy of the application, or a command. */
export type ApplicationCall = Work & {
  /** Returns whether its server has to be started. */
  readonly isDown: () => boolean;
  readonly boot: () => Promise<void>;
  readonly stop: () => Promise<void>;
  /** Describes its last end, with the response and the output, for an error message. */
  readonly lastEnd: () => string;
};

/** How the processes of one call are started. */
export type Launcher = { readonly processes: Processes; readonly env: NodeJS.ProcessEnv };

/** How long a server may sleep before it listens. */
const sleepingMsMax = 2 * idleMsMax;

export function commandCall(
  name: string,
  command: string,
  { processes, env }: Launcher,
): ApplicationCall {
  let started: Started | undefined;
  let end: 0 | string = 0;
  return {
    name,
    disconnects: true,
    start: async (context) => {
      started = processes.start(command, env);
      end = await started.exited;
      if (end !== 0) throw failureOf(end, context);
      return resultOf(0);
    },
    isComputing: () => started?.isComputing() === true,
    isDown: () => false,
    boot: async () => undefined,
    stop: async () => started?.stop(),
    lastEnd: () => `${end === 0 ? "exit code 0" : end}.${outputOf(started)}`,
  };
}

export function requestCall(
  call: RequestSettings,
  serve: string,
  launcher: Launcher,
): ApplicationCall {
  let server: Started | undefined;
  let address: Address | undefined;
  let end = "";
  return {
    name: call.name,
    disconnects: false,
    start: async (context) => {
      if (address === undefined) throw new Error(`the server of ${call.name} is not running`);
      const { status, excerpt } = await send(address, call);
      const words = status === undefined ? "no response" : `HTTP ${status}`;
      end = excerpt === "" ? words : `${words} (${excerpt})`;
      // The server may be exiting.
      if (status === undefined) address = undefined;
      if (status === undefined || status >= 500) throw failureOf(words, context);
      return resultOf(status);
    },
    isComputing: () => server?.isComputing() === true,
    isDown: () => address === undefined || server?.hasExited() === true,
    boot: async () => {
      await server?.stop();
      const { port, release } = await reservePort();
      server = launcher.processes.start(serve, { ...launcher.env, PORT: String(port) });
      void server.exited.then(release);
      address = await untilListening(server, port);
    },
    stop: async () => {
      address = undefined;
      await server?.stop();
    },
    lastEnd: () => `${end}.${outputOf(server)}`,
  };
}

/** Returns the HTTP status or the exit code that a successful call returned. */
export function statusOf(returned: unknown): number {
  return Number((returned as Read)["status"]?.text);
}

/** A rule can refer to the status as it does to a column that a transaction has read. */
function resultOf(status: number): Read {
  return { status: { text: String(status), type: "integer" } };
}

/** A failure that follows a database error counts as that error, so that a serialization failure needs a retry. */
function failureOf(message: string, { lastError }: WorkContext): CallFailure {
  const failure = new CallFailure(message);
  // A command's last statement may still be waiting for its turn.
  return Object.defineProperty(failure, "cause", { get: lastError });
}

async function untilListening(server: Started, port: number): Promise<Address> {
  const began = performance.now();
  for (
    let [now, active] = [began, began];
    now - began < computingMsMax && now - active < sleepingMsMax;
    now = performance.now()
  ) {
    if (server.hasExited()) {
      const end = (await server.exited) || "exit code 0";
      throw new RaceProblem(
        `The server ended with ${end} before it listened on $PORT. It must stay in the foreground.${unreachableHint()}${outputOf(server)}`,
      );
    }
    const address = await findListener(port);
    if (address !== undefined) return address;
    if (process.platform !== "linux" || server.isComputing()) active = now;
    await sleep(25);
  }
  throw new RaceProblem(
    `The server runs but does not listen on $PORT. Pass $PORT to it, in single quotes so that your shell does not expand it.${unreachableHint()}${outputOf(server)}`,
  );
}

function outputOf(started: Started | undefined): string {
  const output = started?.output() ?? "";
  return output === "" ? "" : ` Its output ends with:\n${output}`;
}
