import type { IncomingMessage } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { blockedMsMin } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import { isReadOnlyQuery } from "../../sql/hazards.ts";
import { toStatementShape } from "../../sql/literals.ts";
import { formatStatus, type HttpRequest } from "../applications/http.ts";
import type { CommandSettings, HeaderList } from "../applications/parse-call.ts";
import { formatOutput } from "../applications/processes.ts";
import type { HeldRequest } from "../applications/relay.ts";
import { type CommandContext, withCommandServer } from "../applications/run-prepare.ts";
import type { ServerCopy } from "../applications/server-copy.ts";
import { runOutsideCalls } from "../proxy/between-interleavings.ts";
import type { ProxyState } from "../proxy/proxy-state.ts";
import {
  collectStatements,
  getWrittenTables,
  type RequestEffect,
  type SeenStatement,
  waitUntilSettled,
  waitWhileActive,
} from "./effects.ts";
import type { SavedState, StateReader } from "./saved-states.ts";

/** A request as the application received it. `number` counts from 1, in the order of arrival. */
export type SentRequest = HttpRequest & {
  readonly number: number;
  /** The method and the path without its query. */
  readonly label: string;
};

export type RecordedRequest = SentRequest &
  RequestEffect & {
    readonly status: number;
    /** In milliseconds since the epoch. */
    readonly recordedAt: number;
    /** A write that the application sent after the response, while no request was running. */
    readonly lateWrite?: string | undefined;
  };

export type LeftOutRequest = Pick<SentRequest, "number" | "label"> & { readonly reason: string };

type StrayWrite = { readonly number: number; readonly shape: string };

export type Recording = {
  /** The state in which the command started. */
  readonly initial: SavedState;
  /** The requests that can be sent again. */
  readonly requests: readonly RecordedRequest[];
  readonly leftOut: readonly LeftOutRequest[];
  /** The first write of the application that belongs to no recorded request, with the request that preceded it. */
  readonly strayWrite: StrayWrite | undefined;
  /** How the command failed, with the end of its output. */
  readonly failure: string | undefined;
  /** The end of the server's output, for an error message. */
  readonly serverOutput: string;
};

export type RecordOptions = CommandContext & {
  readonly reader: StateReader;
  /** How long to watch for work after the last response, in milliseconds. */
  readonly watchMs: number;
  readonly onRequest: (count: number) => void;
};

/** The state of a recording. Requests take turns, so that each statement and each write has one possible cause. */
type Recorder = RecordOptions & {
  readonly proxy: ProxyState;
  readonly requests: RecordedRequest[];
  readonly leftOut: LeftOutRequest[];
  /** The shapes of the queries that the application has sent while no request was running. */
  readonly backgroundShapes: Set<string>;
  /** For the number of a request, the first write that followed its response. */
  readonly lateWrites: Map<number, string>;
  /** The number of the request that was forwarded last. */
  lastNumber: number;
  /** How many requests are still running, although later ones have been forwarded. */
  overdueCount: number;
  /** Whether a request or the end of the command is waiting for the request with this number. */
  readonly isAwaited: (number: number) => boolean;
};

/** Runs the scan command against a copy of the application of its own, and records its requests. */
export async function recordRequests(
  proxy: ProxyState,
  { command, headers = [] }: CommandSettings,
  options: RecordOptions,
): Promise<Recording> {
  let [count, hasExited, queue] = [0, false, Promise.resolve()];
  const recorder: Recorder = {
    ...options,
    proxy,
    requests: [],
    leftOut: [],
    backgroundShapes: new Set(),
    lateWrites: new Map(),
    lastNumber: 0,
    overdueCount: 0,
    isAwaited: (number) => hasExited || count > number,
  };
  const hold = (held: HeldRequest, server: ServerCopy) => {
    const number = ++count;
    options.onRequest(number);
    queue = queue.then(() => recordRequest(recorder, server, { ...held, number, headers }));
  };
  const ending = await withCommandServer(
    proxy,
    { ...options, headers, hold },
    ({ start, server }) => {
      const run = async () => {
        // The first state takes longest, and the command may have short timeouts.
        const initial = await options.reader.read();
        const child = start(command);
        const exitStatus = await child.exited;
        hasExited = true;
        await child.stop();
        await queue;
        await sleep(options.watchMs);
        const failure = exitStatus === 0 ? undefined : `${exitStatus}.${formatOutput(child)}`;
        return { initial, failure, serverOutput: server.formatOutput("\nThe server's") };
      };
      return runOutsideCalls(proxy, run, (text) => recordBackgroundStatement(recorder, text));
    },
  );
  const isOwn = ({ text }: SeenStatement) => !recorder.backgroundShapes.has(toStatementShape(text));
  const requests = recorder.requests.map((request) => ({
    ...request,
    statements: request.statements.filter(isOwn),
    lateWrite: recorder.lateWrites.get(request.number),
  }));
  // A write before the first request belongs to the server's start.
  const [strayWrite] = [...recorder.lateWrites].flatMap(([number, shape]) =>
    number === 0 ? [] : { number, shape },
  );
  return { requests, leftOut: recorder.leftOut, strayWrite, ...ending };
}

function recordBackgroundStatement(recorder: Recorder, text: string): void {
  const { requests, backgroundShapes, lateWrites, lastNumber, overdueCount } = recorder;
  if (overdueCount > 0) return;
  const functions = requests.at(-1)?.after.schema.definition.code.functions ?? new Map();
  if (isReadOnlyQuery(text, functions)) backgroundShapes.add(toStatementShape(text));
  else if (!lateWrites.has(lastNumber)) lateWrites.set(lastNumber, toStatementShape(text));
}

type QueuedRequest = HeldRequest & { readonly number: number; readonly headers: HeaderList };

/** Forwards a request, and holds its response back until the state after it is saved: a test may clean up at once. */
async function recordRequest(
  recorder: Recorder,
  server: ServerCopy,
  queued: QueuedRequest,
): Promise<void> {
  const { number, relayed, forward, release } = queued;
  try {
    if (server.needsBoot()) await server.boot();
    const request = await observeRequest(recorder, server, queued);
    assertRepeatable(request);
    recorder.requests.push(request);
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    recorder.leftOut.push({ number, label: relayed.label, reason: error.message });
  } finally {
    void forward();
    release();
  }
}

async function observeRequest(
  recorder: Recorder,
  server: ServerCopy,
  { number, headers, incoming, relayed, forward }: QueuedRequest,
): Promise<RecordedRequest> {
  const { proxy, reader, isAwaited } = recorder;
  const before = await reader.read();
  if (incoming.destroyed) throw new RaceProblem("the command gave up before it was forwarded");
  const recordedAt = Date.now();
  const chunks: Buffer[] = [];
  const statements: SeenStatement[] = [];
  // The command may be waiting for the start of a stream, and the application for its own request to the relay.
  const getIdleMsMax = () =>
    isAwaited(number) || relayed.response.status !== undefined ? blockedMsMin : Infinity;
  const exchange = async () => {
    recorder.lastNumber = number;
    incoming.on("data", (chunk: Buffer) => chunks.push(chunk));
    if (await waitWhileActive(forward(), { proxy, server }, getIdleMsMax))
      return waitUntilSettled(proxy, server);
    recorder.overdueCount += 1;
    void forward().then(() => recorder.overdueCount--);
    throw new RaceProblem(
      "it did not end in time, like a stream or a request that waits for another",
    );
  };
  await collectStatements(proxy, statements, exchange);
  const { status } = relayed.response;
  if (isUpgrade(incoming)) throw new RaceProblem("it asks for a WebSocket, which is not forwarded");
  if (status === undefined) throw new RaceProblem("its connection broke");
  const { method = "", url: path = "" } = incoming;
  const sent = { method, path, headers: [...listHeaders(incoming), ...headers] };
  const effect = { before, after: await reader.read(), statements, recordedAt };
  return { ...sent, ...effect, body: Buffer.concat(chunks), number, label: relayed.label, status };
}

function isUpgrade({ headers }: IncomingMessage): boolean {
  // A client that offers HTTP/2 also accepts an ordinary response.
  return headers.upgrade !== undefined && headers.upgrade !== "h2c";
}

/** Returns a request's headers, without those that concern only its connection. */
function listHeaders({ headers }: IncomingMessage): HeaderList {
  return Object.entries(headers).flatMap(([name, value]) =>
    ["connection", "upgrade", "expect"].includes(name) ? [] : [[name, String(value)] as const],
  );
}

/** Throws if a request changed the database in a way that a race cannot repeat. */
function assertRepeatable(request: RecordedRequest): void {
  const { before, after, statements, status } = request;
  if (after.schema !== before.schema) throw new RaceProblem("it changes the schema");
  if (after.fileVersion !== before.fileVersion && statements.length > 0)
    throw new RaceProblem("it truncates or recreates a table, which a race cannot undo");
  if (getWrittenTables(request).length === 0) return;
  if (status >= 500) throw new RaceProblem(`it got ${formatStatus(status)} even alone`);
  if (
    statements.every(({ text }) => isReadOnlyQuery(text, before.schema.definition.code.functions))
  )
    throw new RaceProblem("it sent only queries, and something else wrote at the same time");
}
