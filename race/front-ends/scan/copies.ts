// The two copies of the application that run every race of a scan.

import { idleMsMax } from "../../common/limits.ts";
import { createChildEnv } from "../applications/environment.ts";
import {
  describeResponse,
  formatStatus,
  type HttpRequest,
  type HttpResponse,
  sendRequest,
} from "../applications/http.ts";
import { bootServers, type PreparedApplication } from "../applications/race-application.ts";
import { createServerCopy, type ServerCopy } from "../applications/server-copy.ts";
import { resetSessions, resumeLinks, watchIdle } from "../proxy/between-interleavings.ts";
import { openPort } from "../proxy/link.ts";
import type { ProxyState } from "../proxy/proxy-state.ts";
import type { ScannedRequest } from "./choose-races.ts";
import {
  collectStatements,
  getWrittenTables,
  type RequestEffect,
  type SeenStatement,
  waitUntilSettled,
  waitWhileActive,
} from "./effects.ts";
import { loadRows, loadSchema } from "./load-state.ts";
import type { SavedSchema, SavedState, StateReader } from "./saved-states.ts";

export type Copy = { readonly name: string; readonly server: ServerCopy };

export type Copies = {
  readonly proxy: ProxyState;
  readonly reader: StateReader;
  readonly pair: readonly [Copy, Copy];
  readonly watchMs: number;
  /** The saved schema that the database was given, and how it read after that and after the servers' start. */
  schema: { readonly saved: SavedSchema; readonly live: SavedSchema };
  /** The statements that the servers send while no request is running. */
  idleStatements: readonly string[];
  /** Whether a request has worked since the servers started. If so, they may remember another state. */
  isUsed: boolean;
};

/** What a request did when it was sent alone. `mismatch` says how that differs from the recording, and what to do. */
export type Trial = {
  readonly effect: RequestEffect;
  readonly status: number | undefined;
  readonly errors: string | undefined;
  readonly mismatch: string | undefined;
};

export const rateLimitStatus = 429;

const memoryAdvice =
  "It may depend on a token that has expired, or on a session or key in the memory of one process. Keep those in the database or the environment, and let tokens outlast the scan. A file that an earlier request left behind is another possible cause, because only the database is reset.";

/** Opens the copies' ports. Their servers start with the first state. */
export async function openCopies(
  { proxy, processes, values, onOpen }: PreparedApplication,
  { serve, reader, watchMs }: Pick<Copies, "reader" | "watchMs"> & { readonly serve: string },
): Promise<Copies> {
  const openCopy = async (name: string) => {
    const port = await openPort(proxy, name, true);
    onOpen(port);
    const env = createChildEnv(port, proxy.address.database, values);
    return { name, server: createServerCopy(serve, { processes, env }) };
  };
  const { schema } = await reader.read();
  return {
    proxy,
    reader,
    watchMs,
    idleStatements: [],
    isUsed: false,
    pair: [await openCopy("A"), await openCopy("B")],
    schema: { saved: schema, live: schema },
  };
}

/** Stops the servers, so that they forget their caches and their unfinished work. */
export async function stopCopies(copies: Copies): Promise<void> {
  await Promise.all(copies.pair.map(({ server }) => server.stop()));
  copies.isUsed = false;
}

/** Puts the database into a state, with both servers running. They are restarted only if the schema has to change. */
export async function enterState(copies: Copies, state: SavedState): Promise<void> {
  const { proxy, reader, pair, watchMs } = copies;
  const { saved, live } = copies.schema;
  const acceptSchema = async () => {
    copies.schema = { saved: state.schema, live: (await reader.read()).schema };
  };
  if (state.schema !== saved || (await reader.read()).schema !== live) {
    await stopCopies(copies);
    await loadSchema(proxy.address, state.schema);
    await acceptSchema();
  }
  await loadWhilePaused(copies, state);
  if (!pair.some(({ server }) => server.needsBoot())) return;
  await bootServers(
    proxy,
    pair.map(({ server }) => server),
  );
  // The first statements may belong to the servers' start.
  const hasTraffic = (await watchIdle(proxy, watchMs)).length > 0;
  copies.idleStatements = hasTraffic ? await watchIdle(proxy, 2 * watchMs) : [];
  await acceptSchema();
  await loadWhilePaused(copies, state);
}

export async function loadWhilePaused(
  { proxy, reader }: Pick<Copies, "proxy" | "reader">,
  state: SavedState,
): Promise<void> {
  try {
    await resetSessions(proxy);
    await loadRows(reader, state);
  } finally {
    await resumeLinks(proxy);
  }
}

/** Sends a request alone from a state, and observes it. */
export async function sendAlone(
  copies: Copies,
  { server }: Copy,
  request: HttpRequest,
  state: SavedState,
): Promise<{ readonly effect: RequestEffect; readonly response: HttpResponse }> {
  const { proxy, reader } = copies;
  await enterState(copies, state);
  const before = await reader.read();
  const statements: SeenStatement[] = [];
  const send = async () => {
    const address = server.getAddress();
    if (address === undefined) throw new Error("the server is not running");
    const pending = sendRequest(address, request);
    if (!(await waitWhileActive(pending, { proxy, server }, () => idleMsMax))) await server.stop();
    await waitUntilSettled(proxy, server);
    return pending;
  };
  const response = await collectStatements(proxy, statements, send);
  if (response.status === undefined) server.markLost();
  return { effect: { before, after: await reader.read(), statements }, response };
}

/** Sends a request alone from a state, and compares what it does with the recording. */
export async function tryAlone(
  copies: Copies,
  copy: Copy,
  request: ScannedRequest,
  state: SavedState,
): Promise<Trial> {
  const formatOutput = () => copy.server.formatOutput("\nThe server's");
  const earlierOutput = formatOutput();
  const { effect, response } = await sendAlone(copies, copy, request, state);
  const { status, errors } = response;
  const subject = `Sent again alone, request ${request.number}`;
  if (status !== request.status || (errors !== undefined && request.errors === undefined)) {
    const isRelevant = (status ?? 500) >= 500 || formatOutput() !== earlierOutput;
    const output = isRelevant ? formatOutput() : "";
    const mismatch = `${subject} got ${describeResponse(response)} instead of ${formatStatus(request.status)}. ${getStatusAdvice(status)}${output}`;
    return { effect, status, errors, mismatch };
  }
  copies.isUsed = true;
  const difference = compareWrites(request, effect, state === request.before);
  return { effect, status, errors, mismatch: difference && `${subject} ${difference}` };
}

/** Works like `tryAlone`, but tries again on new servers if the scan's own requests may have used up a rate limit. */
export async function tryPastRateLimit(
  copies: Copies,
  copy: Copy,
  request: ScannedRequest,
  state: SavedState,
): Promise<Trial> {
  const trial = await tryAlone(copies, copy, request, state);
  if (trial.status !== rateLimitStatus || request.status === rateLimitStatus) return trial;
  await stopCopies(copies);
  return tryAlone(copies, copy, request, state);
}

function getStatusAdvice(status: number | undefined): string {
  if (status === undefined)
    return `The server crashed, or paused for more than ${idleMsMax / 1000} s. Shorten such a pause for the scan.`;
  return status === rateLimitStatus ? "Turn rate limits off." : memoryAdvice;
}

function compareWrites(
  { hasWritten, ownTables, lateWrite }: ScannedRequest,
  effect: RequestEffect,
  isOwnState: boolean,
): string | undefined {
  if (effect.after.schema !== effect.before.schema)
    return "changed the schema. Create all tables in the setup.";
  const written = getWrittenTables(effect);
  const missing = isOwnState ? ownTables.filter((name) => !written.includes(name)) : [];
  if (!hasWritten || (written.length > 0 && missing.length === 0)) return undefined;
  const cause =
    lateWrite === undefined
      ? `The recorded write may be background work, or depend on the application's memory. Run background jobs inline, and turn caches off.`
      : `The application wrote later: ${lateWrite}. Run background jobs inline or turn them off.`;
  return `wrote nothing${missing.length > 0 ? ` to ${missing.join(", ")}` : ""}. ${cause}`;
}
