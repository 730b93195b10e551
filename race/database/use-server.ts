import { isAbsolute } from "node:path";
import { RaceProblem } from "../common/problem.ts";
import { exitOnSignal } from "./exit-on-signal.ts";
import { type RaceServer, startServer } from "./start-server.ts";

/**
 * Runs `work` with a private server, and then stops the server. A process that is not allowed to spawn others, such as
 * one in the build's sandbox, uses the server that its parent provides.
 */
export async function useServer<Result>(
  work: (directory: string) => Promise<Result>,
  parent?: string,
): Promise<Result> {
  const server = canSpawn() ? await startServer(undefined, parent) : getProvidedServer();
  try {
    return await exitOnSignal(() => work(server.directory));
  } finally {
    await server.stop();
  }
}

/** Returns whether Node's permission model lets this process start others. */
export function canSpawn(): boolean {
  return process.permission === undefined || process.permission.has("child");
}

/** Returns the server that PGHOST names. Accepts only a socket directory, which guarantees that the server is local. */
function getProvidedServer(): RaceServer {
  const directory = process.env["PGHOST"] ?? "";
  if (!isAbsolute(directory)) {
    throw new RaceProblem(
      "This process is not allowed to start a server, and PGHOST is not a directory with a server socket.",
    );
  }
  return { directory, stop: async () => undefined };
}
