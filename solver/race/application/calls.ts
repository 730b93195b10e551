import { setTimeout as sleep } from "node:timers/promises";
import type { ColumnValues } from "../file/transaction-call.ts";
import { computingMsMax, idleMsMax } from "../limits.ts";
import { CallFailure, RaceProblem } from "../problem.ts";
import type { ProxiedWork, WorkContext } from "../proxy/proxied-call.ts";
import { sendRequest } from "./http.ts";
import type { RequestSettings } from "./parse-call.ts";
import { findListener, type LoopbackAddress, reservePort } from "./ports.ts";
import type { ProcessManager, RunningCommand } from "./processes.ts";
import { getUnreachableHint } from "./sandbox.ts";

/**
 * One participant in an application race: either an HTTP request to a dedicated copy of the application, or a shell
 * command.
 */
export type ApplicationCall = ProxiedWork & {
  /** Returns whether the call's server is not running and has to be started. */
  readonly needsBoot: () => boolean;
  readonly boot: () => Promise<void>;
  readonly stop: () => Promise<void>;
  /**
   * Describes the call's most recent outcome, including the response and the process output, for use in an error
   * message.
   */
  readonly describeLastOutcome: () => string;
};

/** How the processes of one call are started. */
export type CallLauncher = { readonly processes: ProcessManager; readonly env: NodeJS.ProcessEnv };

/** How long a server that is starting up may stay idle without listening on its port. */
const startupIdleMsMax = 2 * idleMsMax;

export function createCommandCall(
  name: string,
  command: string,
  { processes, env }: CallLauncher,
): ApplicationCall {
  let child: RunningCommand | undefined;
  let outcome: 0 | string = 0;
  return {
    name,
    waitsForDisconnect: true,
    start: async (context) => {
      child = processes.start(command, env);
      outcome = await child.exited;
      if (outcome !== 0) throw createCallFailure(outcome, context);
      return toCallResult(0);
    },
    isComputing: () => child?.isComputing() === true,
    needsBoot: () => false,
    boot: async () => undefined,
    stop: async () => child?.stop(),
    describeLastOutcome: () => `${outcome === 0 ? "exit code 0" : outcome}.${formatOutput(child)}`,
  };
}

export function createRequestCall(
  call: RequestSettings,
  serveCommand: string,
  launcher: CallLauncher,
): ApplicationCall {
  let server: RunningCommand | undefined;
  let address: LoopbackAddress | undefined;
  let outcome = "";
  return {
    name: call.name,
    waitsForDisconnect: false,
    start: async (context) => {
      if (address === undefined) throw new Error(`the server of ${call.name} is not running`);
      const { status, excerpt } = await sendRequest(address, call);
      const statusText = status === undefined ? "no response" : `HTTP ${status}`;
      outcome = excerpt === "" ? statusText : `${statusText} (${excerpt})`;
      // The server may be exiting.
      if (status === undefined) address = undefined;
      if (status === undefined || status >= 500) throw createCallFailure(statusText, context);
      return toCallResult(status);
    },
    isComputing: () => server?.isComputing() === true,
    needsBoot: () => address === undefined || server?.hasExited() === true,
    boot: async () => {
      await server?.stop();
      const { port, release } = await reservePort();
      server = launcher.processes.start(serveCommand, { ...launcher.env, PORT: String(port) });
      void server.exited.then(release);
      address = await waitUntilListening(server, port);
    },
    stop: async () => {
      address = undefined;
      await server?.stop();
    },
    describeLastOutcome: () => `${outcome}.${formatOutput(server)}`,
  };
}

/** Returns the HTTP status or the exit code that a successful call returned. */
export function getCallStatus(callResult: unknown): number {
  return Number((callResult as ColumnValues)["status"]?.text);
}

/**
 * Wraps a status as a column named `status`, so that a rule can refer to it in the same way as to a column that a
 * transaction has read.
 */
function toCallResult(status: number): ColumnValues {
  return { status: { text: String(status), type: "integer" } };
}

/**
 * Creates a call's failure. Its cause is the call's last database error, if any, so that a serialization failure is
 * still reported as needing a retry.
 */
function createCallFailure(message: string, { lastError }: WorkContext): CallFailure {
  const failure = new CallFailure(message);
  // The cause is a getter, because a command's last statement may still be waiting to be scheduled.
  return Object.defineProperty(failure, "cause", { get: lastError });
}

async function waitUntilListening(server: RunningCommand, port: number): Promise<LoopbackAddress> {
  const startTime = performance.now();
  for (
    let [now, lastActiveTime] = [startTime, startTime];
    now - startTime < computingMsMax && now - lastActiveTime < startupIdleMsMax;
    now = performance.now()
  ) {
    if (server.hasExited()) {
      const outcome = (await server.exited) || "exit code 0";
      throw new RaceProblem(
        `The server ended with ${outcome} before it listened on $PORT. It must stay in the foreground.${getUnreachableHint()}${formatOutput(server)}`,
      );
    }
    const address = await findListener(port);
    if (address !== undefined) return address;
    if (process.platform !== "linux" || server.isComputing()) lastActiveTime = now;
    await sleep(25);
  }
  throw new RaceProblem(
    `The server runs but does not listen on $PORT. Pass $PORT to it, in single quotes so that your shell does not expand it.${getUnreachableHint()}${formatOutput(server)}`,
  );
}

function formatOutput(child: RunningCommand | undefined): string {
  const output = child?.getOutput() ?? "";
  return output === "" ? "" : ` Its output ends with:\n${output}`;
}
