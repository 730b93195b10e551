import { setTimeout as sleep } from "node:timers/promises";
import { computingMsMax, idleMsMax } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import { findListener, type LoopbackAddress, reservePort } from "./ports.ts";
import { formatOutput, type Launcher, type RunningCommand } from "./processes.ts";
import { getUnreachableHint } from "./sandbox.ts";

/** One copy of the application's server, which can be stopped and started again. */
export type ServerCopy = {
  /** Returns the address on which the server listens, or `undefined` if it has to be started. */
  readonly getAddress: () => LoopbackAddress | undefined;
  /** Records that a connection broke. The server may be exiting, so it has to be started again. */
  readonly markLost: () => void;
  readonly needsBoot: () => boolean;
  readonly boot: () => Promise<void>;
  readonly stop: () => Promise<void>;
  readonly isComputing: () => boolean;
  /** Returns the end of the server's output, for an error message. */
  readonly formatOutput: (subject?: string) => string;
};

/** How long to wait for a server that is already listening to finish its CPU work. */
export const bootMsMax = computingMsMax / 4;

/** How long a server that is starting up may stay idle without listening on its port. */
const startupIdleMsMax = 2 * idleMsMax;

export function createServerCopy(command: string, { processes, env }: Launcher): ServerCopy {
  let server: RunningCommand | undefined;
  let address: LoopbackAddress | undefined;
  return {
    getAddress: () => address,
    markLost: () => {
      address = undefined;
    },
    needsBoot: () => address === undefined || server?.hasExited() === true,
    boot: async () => {
      await server?.stop();
      const { port, release } = await reservePort();
      server = processes.start(command, { ...env, PORT: String(port) });
      void server.exited.then(release);
      address = await waitUntilListening(server, port, processes.hasTimeLimits);
    },
    stop: async () => {
      address = undefined;
      await server?.stop();
    },
    isComputing: () => server?.isComputing() === true,
    formatOutput: (subject) => formatOutput(server, subject),
  };
}

async function waitUntilListening(
  server: RunningCommand,
  port: number,
  hasTimeLimits: boolean,
): Promise<LoopbackAddress> {
  const startTime = performance.now();
  for (
    let [now, lastActiveTime] = [startTime, startTime];
    !hasTimeLimits || (now - startTime < computingMsMax && now - lastActiveTime < startupIdleMsMax);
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
