import { setImmediate } from "node:timers/promises";
import type pg from "pg";
import { isListen } from "../file/statements.ts";
import { RaceProblem } from "../problem.ts";
import type { CallConnection, RaceCall, SchedulerControls } from "../run/participant.ts";
import type { ActivityTracker } from "./activity.ts";
import type { PgDriver } from "./application-driver.ts";
import type { WatchedConnection } from "./client.ts";
import { currentCall } from "./current-call.ts";
import { createRacePool } from "./pool.ts";
import type { RunningCall, WaitDetector } from "./wait-detector.ts";

/** The names of the calls that did something which a race explores only in part. */
export type CallObservations = {
  readonly sentParallelQueries: Set<string>;
  /** The calls that waited for a timer, a file or the network, and took no explicit step. */
  readonly waitedForIo: Set<string>;
  /** The calls that threw with a transaction still open. */
  readonly leakedTransaction: Set<string>;
  /** The calls that wait for notifications. */
  readonly usedListen: Set<string>;
};

export type CallOptions = {
  readonly driver: PgDriver;
  readonly max: number;
  /** Whether statements that a call sends together reach the scheduler in reverse order. */
  readonly isReversed: boolean;
  readonly activity: ActivityTracker;
  readonly waitDetector: WaitDetector;
  readonly observations: CallObservations;
};

/** Returns a call that runs one of the application's functions with a pool. */
export function createApplicationCall(
  name: string,
  work: (pool: pg.Pool) => unknown,
  options: CallOptions,
): RaceCall {
  const { driver, max, activity, observations } = options;
  return {
    name,
    run: async (connect, controls) => {
      const call = startCall(name, connect, controls, options);
      const running = currentCall.run(call.runner, async () =>
        work(createRacePool(driver, call.open, max)),
      );
      const [result] = await Promise.allSettled([Promise.race([running, call.rejected])]);
      const { isOpen, hasStepped } = await call.finish();
      if (activity.hasWaited(call.runner) && !hasStepped) observations.waitedForIo.add(name);
      if (result.status === "rejected") {
        if (isOpen) observations.leakedTransaction.add(name);
        throw result.reason;
      }
      if (!isOpen) return result.value;
      throw new RaceProblem(
        `"${name}" returned with a transaction still open. Commit or roll back on every path, on the client that sent BEGIN.`,
      );
    },
  };
}

/** The error for a call that depends on notifications. */
export function createListenError(name: string): RaceProblem {
  return new RaceProblem(
    `The race is not decided: "${name}" waits for notifications, and LISTEN is not explored. Race the code that handles a notification as a call of its own.`,
  );
}

function startCall(
  name: string,
  connect: () => Promise<CallConnection>,
  controls: SchedulerControls,
  options: CallOptions,
) {
  let hasStepped = false;
  const runner: RunningCall = {
    name,
    requests: 0,
    isEnded: false,
    setRunning: controls.setRunning,
    step: (label) => {
      hasStepped = true;
      return requests.send(Symbol(label), () => controls.step(label));
    },
  };
  const requests = createRequestQueue(runner, options);
  /** The latest checkout of each session that is not closed. */
  const sessions = new Map<number, CallConnection>();
  let rejectCall: (problem: RaceProblem) => void = () => undefined;
  const rejected = new Promise<never>((_, reject) => {
    rejectCall = reject;
  });
  const open = async (): Promise<WatchedConnection> => {
    const connection = await requests.run(connect);
    const { number } = connection;
    sessions.set(number, connection);
    let client: pg.Client | undefined;
    return {
      ...connection,
      watchListeners: (each) => {
        client = each;
      },
      query: async (query) => {
        const result = await requests.send(number, () => connection.query(query));
        // Check on the next event loop turn, since the call may add its listener after the response.
        if (isListen(query.text))
          requests.runSoon(() => {
            if (!client?.listenerCount("notification")) return;
            options.observations.usedListen.add(name);
            rejectCall(createListenError(name));
          });
        return result;
      },
      release: (isClosed) => {
        if (!isClosed) return connection.release();
        sessions.delete(number);
        requests.defer(() => close(connection));
      },
    };
  };
  const finish = async () => {
    await requests.drain();
    runner.isEnded = true;
    options.waitDetector.onProgress(runner);
    return { hasStepped, isOpen: [...sessions.values()].some((each) => each.isInTransaction()) };
  };
  options.waitDetector.add(runner);
  options.waitDetector.onProgress(runner);
  return { runner, open, rejected, finish };
}

/** Does what the server does when a connection closes. This can unblock other calls, so it takes a step. */
async function close(connection: CallConnection): Promise<void> {
  const rollback = connection.isInTransaction() ? "rollback; " : "";
  const text = `${rollback}select pg_advisory_unlock_all() /* the connection closes */`;
  await connection.query({ text }).finally(() => connection.release(true));
}

/** Passes a call's requests to the scheduler, and keeps count of them. */
function createRequestQueue(
  runner: RunningCall,
  { waitDetector, observations, isReversed }: CallOptions,
) {
  const pendingRequests = new Set<Promise<unknown>>();
  /**
   * The lanes that have a pending statement, once per statement. A lane is a session number, or the symbol of an
   * explicit step.
   */
  const busyLanes: (number | symbol)[] = [];
  const deferredRequests: (() => Promise<void>)[] = [];
  const batch = new Map<number | symbol, (() => void)[]>();
  const adjustCount = (change: number) => {
    runner.requests += change;
    if (!runner.isEnded) waitDetector.onProgress(runner);
  };
  const track = (promise: Promise<unknown>) => {
    const forget = () => pendingRequests.delete(promise);
    pendingRequests.add(promise);
    promise.then(forget, forget);
  };
  /** Runs a request outside the call's context, so that the scheduler's own I/O is not attributed to it. */
  const run = <Result>(request: () => Promise<Result>): Promise<Result> =>
    currentCall.run(undefined, () => {
      adjustCount(1);
      const closing = deferredRequests.splice(0).map((each) => each());
      const result = closing.length === 0 ? request() : Promise.all(closing).then(request);
      const trackedResult = result.finally(() => adjustCount(-1));
      track(trackedResult);
      return trackedResult;
    });
  const flush = () => {
    const groups = [...batch.values()].reverse();
    batch.clear();
    for (const release of groups.flat()) release();
  };
  const waitForReversedBatch = (lane: number | symbol) =>
    new Promise<void>((release) => {
      if (batch.size === 0) void setImmediate().then(flush);
      batch.set(lane, [...(batch.get(lane) ?? []), release]);
    });
  return {
    run,
    /** Sends a statement. Statements in the same lane keep their order. */
    send: <Result>(lane: number | symbol, request: () => Promise<Result>): Promise<Result> => {
      if (busyLanes.some((other) => other !== lane))
        observations.sentParallelQueries.add(runner.name);
      busyLanes.push(lane);
      return run(() => {
        const result = isReversed ? waitForReversedBatch(lane).then(request) : request();
        return result.finally(() => busyLanes.splice(busyLanes.indexOf(lane), 1));
      });
    },
    /**
     * Defers a request until just before the call's next request, or until the call ends. Until then, the call may do
     * other work.
     */
    defer: (request: () => Promise<void>) => void deferredRequests.push(request),
    runSoon: (check: () => void) =>
      track(currentCall.run(undefined, () => setImmediate().then(check))),
    /** Waits for the requests that the call did not await. */
    drain: async () => {
      while (pendingRequests.size > 0 || deferredRequests.length > 0) {
        if (deferredRequests.length > 0) void run(async () => undefined);
        await Promise.allSettled(pendingRequests);
        await setImmediate();
      }
    },
  };
}
