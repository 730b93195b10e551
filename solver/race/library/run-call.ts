import { setImmediate } from "node:timers/promises";
import type pg from "pg";
import { isListen } from "../file/statements.ts";
import { RaceProblem } from "../problem.ts";
import type { Call, Connection, Controls } from "../run/side.ts";
import type { Activity } from "./activity.ts";
import type { Driver } from "./application-driver.ts";
import type { ListenedConnection } from "./client.ts";
import { currentCall } from "./current-call.ts";
import { racePool } from "./pool.ts";
import type { Runner, Waiting } from "./waiting.ts";

/** The names of the calls that did something which a race explores only in part. */
export type Sightings = {
  readonly parallel: Set<string>;
  /** Waited for a timer, a file or the network, and took no explicit step. */
  readonly outside: Set<string>;
  /** Threw with a transaction still open. */
  readonly leaking: Set<string>;
  /** Waits for notifications. */
  readonly listening: Set<string>;
};

export type CallOptions = {
  readonly driver: Driver;
  readonly max: number;
  /** Whether statements that a call sends together reach the scheduler in reverse order. */
  readonly isReversed: boolean;
  readonly activity: Activity;
  readonly waiting: Waiting;
  readonly sightings: Sightings;
};

/** Returns a call that runs one of the application's functions with a pool. */
export function applicationCall(
  name: string,
  work: (pool: pg.Pool) => unknown,
  options: CallOptions,
): Call {
  const { driver, max, activity, sightings } = options;
  return {
    name,
    run: async (connect, controls) => {
      const call = startCall(name, connect, controls, options);
      const running = currentCall.run(call.runner, async () =>
        work(racePool(driver, call.open, max)),
      );
      const [result] = await Promise.allSettled([Promise.race([running, call.refused])]);
      const { isOpen, hasStepped } = await call.finish();
      if (activity.hasWaited(call.runner) && !hasStepped) sightings.outside.add(name);
      if (result.status === "rejected") {
        if (isOpen) sightings.leaking.add(name);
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
export function listenProblem(name: string): RaceProblem {
  return new RaceProblem(
    `The race is not decided: "${name}" waits for notifications, and LISTEN is not explored. Race the code that handles a notification as a call of its own.`,
  );
}

function startCall(
  name: string,
  connect: () => Promise<Connection>,
  controls: Controls,
  options: CallOptions,
) {
  let hasStepped = false;
  const runner: Runner = {
    name,
    requests: 0,
    isEnded: false,
    setAtWork: controls.setAtWork,
    step: (label) => {
      hasStepped = true;
      return requests.send(Symbol(label), () => controls.step(label));
    },
  };
  const requests = requestsOf(runner, options);
  /** The latest checkout of each session that is not closed. */
  const sessions = new Map<number, Connection>();
  let refuse: (problem: RaceProblem) => void = () => undefined;
  const refused = new Promise<never>((_, reject) => {
    refuse = reject;
  });
  const open = async (): Promise<ListenedConnection> => {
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
        // Let the call add its listener after the answer, too.
        if (isListen(query.text))
          requests.soon(() => {
            if (!client?.listenerCount("notification")) return;
            options.sightings.listening.add(name);
            refuse(listenProblem(name));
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
    options.waiting.moved(runner);
    return { hasStepped, isOpen: [...sessions.values()].some((each) => each.isInTransaction()) };
  };
  options.waiting.add(runner);
  options.waiting.moved(runner);
  return { runner, open, refused, finish };
}

/** Does what the server does when a connection closes. This can unblock other calls, so it takes a turn. */
async function close(connection: Connection): Promise<void> {
  const rollback = connection.isInTransaction() ? "rollback; " : "";
  const text = `${rollback}select pg_advisory_unlock_all() /* the connection closes */`;
  await connection.query({ text }).finally(() => connection.release(true));
}

/** Passes a call's requests to the scheduler, and keeps count of them. */
function requestsOf(runner: Runner, { waiting, sightings, isReversed }: CallOptions) {
  const unanswered = new Set<Promise<unknown>>();
  /** The sessions and steps with an unanswered statement, once for each. */
  const busy: (number | symbol)[] = [];
  const deferred: (() => Promise<void>)[] = [];
  const batch = new Map<number | symbol, (() => void)[]>();
  const count = (change: number) => {
    runner.requests += change;
    if (!runner.isEnded) waiting.moved(runner);
  };
  const keep = (promise: Promise<unknown>) => {
    const forget = () => unanswered.delete(promise);
    unanswered.add(promise);
    promise.then(forget, forget);
  };
  /** Runs a request outside the call's context, so that the scheduler's own I/O is not attributed to it. */
  const run = <Result>(request: () => Promise<Result>): Promise<Result> =>
    currentCall.run(undefined, () => {
      count(1);
      const closing = deferred.splice(0).map((each) => each());
      const result = closing.length === 0 ? request() : Promise.all(closing).then(request);
      const counted = result.finally(() => count(-1));
      keep(counted);
      return counted;
    });
  const flush = () => {
    const groups = [...batch.values()].reverse();
    batch.clear();
    for (const go of groups.flat()) go();
  };
  const inReverse = (lane: number | symbol) =>
    new Promise<void>((go) => {
      if (batch.size === 0) void setImmediate().then(flush);
      batch.set(lane, [...(batch.get(lane) ?? []), go]);
    });
  return {
    run,
    /** Sends a statement. Those of one lane keep their order. */
    send: <Result>(lane: number | symbol, request: () => Promise<Result>): Promise<Result> => {
      if (busy.some((other) => other !== lane)) sightings.parallel.add(runner.name);
      busy.push(lane);
      return run(() => {
        const result = isReversed ? inReverse(lane).then(request) : request();
        return result.finally(() => busy.splice(busy.indexOf(lane), 1));
      });
    },
    /** Runs a request before the next one, or at the end. In between, the call may be busy with other things. */
    defer: (request: () => Promise<void>) => void deferred.push(request),
    soon: (check: () => void) => keep(currentCall.run(undefined, () => setImmediate().then(check))),
    /** Waits for the requests that the call did not await. */
    drain: async () => {
      while (unanswered.size > 0 || deferred.length > 0) {
        if (deferred.length > 0) void run(async () => undefined);
        await Promise.allSettled(unanswered);
        await setImmediate();
      }
    },
  };
}
