import { setImmediate } from "node:timers/promises";
import type pg from "pg";
import { AssumptionError } from "../../common/assumptions.ts";
import { RaceProblem } from "../../common/problem.ts";
import type { CallConnection, RaceCall, SchedulerControls } from "../../scheduler/participant.ts";
import { describeStatement } from "../../sql/describe.ts";
import type { ActivityTracker } from "./activity.ts";
import { createClosers } from "./close-session.ts";
import { currentCall } from "./current-call.ts";
import { createRacePool, type PgDriver } from "./pool.ts";
import type { WatchedConnection } from "./pool-client.ts";
import type { RunningCall, WaitDetector } from "./wait-detector.ts";

/**
 * The names of the calls (the race's concurrent functions) that did something which the race cannot fully explore,
 * grouped by behavior.
 */
export type CallObservations = {
  readonly sentParallelQueries: Set<string>;
  /** The calls that waited for a timer, a file or the network without ever calling `step()`. */
  readonly waitedForIo: Set<string>;
  /** The calls that threw with a transaction still open. */
  readonly leakedTransaction: Set<string>;
  /** The calls that wait for notifications. */
  readonly usedListen: Set<string>;
  /** The calls that made a request after they had ended, as from a timer. */
  readonly sentLateRequests: Set<string>;
};

export type CallOptions = {
  readonly driver: PgDriver;
  readonly max: number;
  /** Whether statements that a call sends in parallel are passed to the scheduler in reverse order. */
  readonly isReversed: boolean;
  readonly activity: ActivityTracker;
  readonly waitDetector: WaitDetector;
  readonly observations: CallObservations;
};

/** Wraps one of the application's functions as a race participant, which runs the function with a pool. */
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
      const running = currentCall.run(call.runningCall, async () =>
        work(createRacePool(driver, call.open, max)),
      );
      const [result] = await Promise.allSettled([Promise.race([running, call.abortPromise])]);
      const { hasOpenTransaction, hasStepped } = await call.finish();
      if (activity.hasWaited(call.runningCall) && !hasStepped) observations.waitedForIo.add(name);
      if (result.status === "rejected") {
        // A call that the scheduler abandons cannot roll back.
        if (hasOpenTransaction && !controls.isOver()) observations.leakedTransaction.add(name);
        throw result.reason;
      }
      if (!hasOpenTransaction) return result.value;
      throw new RaceProblem(
        `"${name}" returned with a transaction still open. Commit or roll back on every path, on the client that sent BEGIN.`,
      );
    },
  };
}

/** Throws if a call has done something that leaves the race undecided, or was wrongly assumed to be blocked. */
export function assertExplorable(options: Omit<CallOptions, "isReversed">): void {
  const [listeningCall] = options.observations.usedListen;
  if (listeningCall !== undefined) throw createListenError(listeningCall);
  const [lateCall] = options.observations.sentLateRequests;
  if (lateCall !== undefined) throw createLateRequestError(lateCall);
  if (options.waitDetector.hasFalsePositive()) throw new AssumptionError("idleCallsBlocked");
}

/** Creates the error for a call that waits for LISTEN notifications. */
function createListenError(name: string): RaceProblem {
  return new RaceProblem(
    `The race is not decided: "${name}" waits for notifications, and LISTEN is not explored. Race the code that handles a notification as a call of its own.`,
  );
}

/** Creates the error for a call that made a request after it had ended. */
function createLateRequestError(name: string): RaceProblem {
  return new RaceProblem(
    `The race is not decided: "${name}" sent a query or awaited step() after it had ended, as from a timer or through a client that was kept from an earlier interleaving. Await that work inside the call, race it as a call of its own, or turn it off for the test. Create clients inside the call.`,
  );
}

function startCall(
  name: string,
  connect: () => Promise<CallConnection>,
  controls: SchedulerControls,
  options: CallOptions,
) {
  let hasStepped = false;
  const runningCall: RunningCall = {
    name,
    pendingRequestCount: 0,
    isEnded: false,
    setRunning: controls.setRunning,
    step: (label) => {
      hasStepped = true;
      return requests.send(Symbol(label), () => controls.step(label));
    },
  };
  let hasEndedByItself = false;
  const requests = createRequestQueue(runningCall, options, () => {
    // The scheduler cannot interleave a request that a call makes after it has ended, so that stops the race.
    if (!hasEndedByItself) return;
    options.observations.sentLateRequests.add(name);
    if (!controls.isOver()) controls.fail(createLateRequestError(name));
  });
  /** The most recently checked-out connection of each open session, by session number. */
  const sessions = new Map<number, CallConnection>();
  let abortCall: (problem: RaceProblem) => void = () => undefined;
  const abortPromise = new Promise<never>((_, reject) => {
    abortCall = reject;
  });
  let busyCount = 0;
  const changeBusyCount = (change: number) => {
    busyCount += change;
    controls.setBusy(busyCount > 0);
  };
  const whileBusy = <Result>(work: () => Promise<Result>): Promise<Result> => {
    changeBusyCount(1);
    // The code that awaits the work must first send its next statement.
    return work().finally(() => requests.runSoon(() => changeBusyCount(-1)));
  };
  const open = async (): Promise<WatchedConnection> => {
    const connection = await requests.run(connect);
    const { number } = connection;
    sessions.set(number, connection);
    let client: pg.Client | undefined;
    return {
      ...connection,
      ...createClosers(connection, {
        runFirst: requests.runFirst,
        defer: requests.defer,
        whileBusy,
        isEnded: () => runningCall.isEnded,
        onDestroyed: () => sessions.delete(number),
      }),
      watchListeners: (watchedClient) => {
        client = watchedClient;
      },
      query: async (query) => {
        const result = await requests.send(number, () => connection.query(query));
        // Check on the next event loop turn, since the call may add its listener after the response.
        if (describeStatement(query.text).commands.includes("listen"))
          requests.runSoon(() => {
            if (!client?.listenerCount("notification")) return;
            options.observations.usedListen.add(name);
            abortCall(createListenError(name));
          });
        return result;
      },
    };
  };
  const finish = async () => {
    await requests.drain();
    runningCall.isEnded = true;
    hasEndedByItself = !controls.isOver();
    options.waitDetector.onProgress(runningCall);
    return {
      hasStepped,
      hasOpenTransaction: [...sessions.values()].some((session) => session.isInTransaction()),
    };
  };
  options.waitDetector.add(runningCall);
  options.waitDetector.onProgress(runningCall);
  return { runningCall, open, abortPromise, finish };
}

/** Creates a queue that passes a call's requests to the scheduler and counts those that are pending. */
function createRequestQueue(
  runningCall: RunningCall,
  { waitDetector, observations, isReversed }: CallOptions,
  onRequest: () => void,
) {
  const pendingRequests = new Set<Promise<unknown>>();
  /**
   * One entry for each pending statement, naming the channel that it was sent on. A channel is a session number, or
   * the unique symbol of a `step()` call.
   */
  const busyChannels: (number | symbol)[] = [];
  const deferredRequests: (() => Promise<void>)[] = [];
  const batch = new Map<number | symbol, (() => void)[]>();
  const adjustCount = (change: number) => {
    runningCall.pendingRequestCount += change;
    if (!runningCall.isEnded) waitDetector.onProgress(runningCall);
  };
  const track = (promise: Promise<unknown>) => {
    const forget = () => pendingRequests.delete(promise);
    pendingRequests.add(promise);
    promise.then(forget, forget);
  };
  /** Set while a session closes. Every request waits for it, so that none overtakes another. */
  let hold: Promise<unknown> | undefined;
  const holdRequests = (closing: Promise<void>) => {
    const next = Promise.allSettled([hold, closing]);
    hold = next;
    track(next);
    void next.then(() => {
      if (hold === next) hold = undefined;
    });
  };
  /** Runs a request outside the call's context, so that the scheduler's own I/O is not attributed to it. */
  const run = <Result>(request: () => Promise<Result>): Promise<Result> =>
    currentCall.run(undefined, () => {
      onRequest();
      adjustCount(1);
      for (const start of deferredRequests.splice(0)) holdRequests(start());
      const result = hold === undefined ? request() : hold.then(request);
      const trackedResult = result.finally(() => adjustCount(-1));
      track(trackedResult);
      return trackedResult;
    });
  const flush = () => {
    const groups = [...batch.values()].reverse();
    batch.clear();
    for (const release of groups.flat()) release();
  };
  const waitForReversedBatch = (channel: number | symbol) =>
    new Promise<void>((release) => {
      if (batch.size === 0) void setImmediate().then(flush);
      batch.set(channel, [...(batch.get(channel) ?? []), release]);
    });
  return {
    run,
    /** Sends a statement. Statements on the same channel keep their order. */
    send: <Result>(channel: number | symbol, request: () => Promise<Result>): Promise<Result> => {
      if (busyChannels.some((other) => other !== channel))
        observations.sentParallelQueries.add(runningCall.name);
      busyChannels.push(channel);
      return run(() => {
        const result = isReversed ? waitForReversedBatch(channel).then(request) : request();
        return result.finally(() => busyChannels.splice(busyChannels.indexOf(channel), 1));
      });
    },
    /**
     * Defers a request until just before the call's next request, or until the call ends. Until then, the call may do
     * other work.
     */
    defer: (request: () => Promise<void>) => void deferredRequests.push(request),
    /** Starts a request, and ignores its failure. The call's later requests follow it, even if the call does not await it. */
    runFirst: (request: () => Promise<void>): Promise<void> => {
      const result = run(request).catch(() => undefined);
      holdRequests(result);
      return result;
    },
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
