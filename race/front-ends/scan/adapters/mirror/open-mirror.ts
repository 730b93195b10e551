// Mirrors the requests of tests that run on a database of their own. Only this process writes to the scan's database:
// the tests are not told its name, and no variable can redirect the copy.

import { once } from "node:events";
import { copyFile, mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { computingMsMax, idleMsMax } from "../../../../common/limits.ts";
import { RaceProblem } from "../../../../common/problem.ts";
import type { DatabaseAddress } from "../../../../database/session.ts";
import { type HttpRequest, hasSafeMethod, sendRequest } from "../../../applications/http.ts";
import type { HeaderList } from "../../../applications/parse-call.ts";
import type { OpenAdapter } from "../../adapter.ts";
import { loadRows } from "../../load-state.ts";
import { createStateReader, type SavedState, type StateReader } from "../../saved-states.ts";
import { indexHeader, keepReproduced, type TestOutcome } from "./reproduced.ts";
import { createTestConnection, type TestConnection } from "./test-connection.ts";
import { createTestDatabase } from "./test-database.ts";
import { listChangedTables, type MirrorTarget, prepareTestReader } from "./test-state.ts";

/** How an interpreter loads an adapter's file. */
type Preload = {
  readonly file: string;
  readonly loadedAs: string;
  /** The variable that lists the directories of libraries. */
  readonly pathVariable: string;
  readonly env?: NodeJS.ProcessEnv;
  /** Completes the headers that the file reports. */
  readonly adaptHeaders?: (headers: HeaderList) => HeaderList;
};

type Mirror = MirrorTarget & {
  /** The port of `$YICHUS_URL`. */
  readonly port: number;
  readonly reader: StateReader;
  readonly adaptHeaders: NonNullable<Preload["adaptHeaders"]>;
  readonly outcomes: TestOutcome[];
  /** Parallel tests take turns, because they share the target. */
  queue: Promise<unknown>;
};

export async function openMirror(
  address: DatabaseAddress,
  port: number,
  { file, loadedAs, pathVariable, env, adaptHeaders = (headers) => headers }: Preload,
): Promise<OpenAdapter> {
  const testDatabase = await createTestDatabase(address);
  const reader = createStateReader(address);
  const mirror: Mirror = {
    database: address.database,
    initial: await reader.read(),
    port,
    reader,
    adaptHeaders,
    outcomes: [],
    queue: Promise.resolve(),
  };
  const directory = await mkdtemp(join(address.host, "m"));
  await copyFile(file, join(directory, loadedAs));
  // Libraries that block a test's HTTP requests leave a Unix socket alone. Its path has about 100 bytes at most.
  const socketPath = join(directory, "s");
  const server = createServer((socket) => {
    const test = createTestConnection(socket);
    void mirrorRequest(mirror, test).finally(test.release);
  });
  await once(server.listen(socketPath).unref(), "listening");
  return {
    env: {
      ...env,
      ...testDatabase.env,
      [pathVariable]: [directory, process.env[pathVariable] || []].flat().join(delimiter),
      YICHUS_MIRROR_SOCKET: socketPath,
    },
    finish: async () => {
      server.close();
      await mirror.queue;
      await reader.disconnect();
      await testDatabase.drop();
      await rm(directory, { recursive: true });
      return { notes: [], hasBypass: false };
    },
    revise: (recording) => keepReproduced(recording, mirror.outcomes),
  };
}

/** Observes a request in its test, and repeats it on the scanned server unless it is a GET that changed nothing. */
async function mirrorRequest(mirror: Mirror, test: TestConnection): Promise<void> {
  const outcome: TestOutcome = { label: "unknown request", changedTables: [] };
  const index = mirror.outcomes.push(outcome) - 1;
  try {
    const request = await test.readRequest();
    outcome.label = `${request.method} ${request.path.replace(/\?.*/s, "")}`;
    if (request.obstacle !== undefined) throw new RaceProblem(request.obstacle);
    const readState = await prepareTestReader(test, mirror);
    const before = await readState();
    outcome.status = await test.handle();
    outcome.changedTables = listChangedTables(before, await readState());
    if (hasSafeMethod(request) && outcome.changedTables.length === 0) return;
    if (outcome.status === undefined) throw new RaceProblem("it raised an exception in the test");
    const headers = [
      ...mirror.adaptHeaders(request.headers),
      [indexHeader, String(index)] as const,
    ];
    const sent = mirror.queue.then(() => sendFromState(mirror, { ...request, headers }, before));
    mirror.queue = sent.catch(() => undefined);
    await sent;
  } catch (error) {
    outcome.failure = getErrorMessage(error).replace(/\n.*/s, "");
  }
}

async function sendFromState(
  { reader, port }: Mirror,
  request: HttpRequest,
  state: SavedState,
): Promise<void> {
  await reader.read();
  // An earlier request may have left a transaction open.
  await reader.getLive().client.query(`set lock_timeout = ${idleMsMax}`);
  await loadRows(reader, state);
  // The recording deals with a response that does not end.
  const timeout = sleep(computingMsMax, undefined, { ref: false });
  await Promise.race([sendRequest({ host: "127.0.0.1", port }, request), timeout]);
}
