import { performance } from "node:perf_hooks";
import { setImmediate } from "node:timers/promises";
import { shapeOf } from "../explore/varying.ts";
import { computingMsMax, idleMsMax } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import type { Delivery } from "../run/session.ts";
import type { Call } from "../run/side.ts";
import { kindOf } from "../run/sql-text.ts";
import { stepText } from "../step-text.ts";
import { WireError } from "./answers.ts";
import { resumeLinks } from "./between-orders.ts";
import { untilSilent } from "./silence.ts";
import {
  type Caller,
  deliver,
  fail,
  isDraining,
  makeCaller,
  Stray,
  type Switchboard,
} from "./switchboard.ts";

/** Code whose statements arrive at the proxy: a request, a command or a function. */
export type Work = {
  readonly name: string;
  readonly start: (context: WorkContext) => Promise<unknown>;
  /** Returns whether one of its threads can run. */
  readonly isComputing: () => boolean;
  /** Whether it is over only when it has closed its connections, as a command does. */
  readonly disconnects: boolean;
};

export type WorkContext = {
  /** Resolves in a turn of its own. */
  readonly step: (name: string) => Promise<void>;
  /** Returns the database error of its last statement, not counting the end of the transaction. */
  readonly lastError: () => WireError | undefined;
};

/** How the calls of a race are watched, and what that has shown. */
export type Pace = {
  /** When to wait for silence, in case a call sends a statement beside another or after its end. */
  waits: "never" | "after the end" | "always";
  /** The names of the calls that did so. */
  readonly parallel: Set<string>;
  readonly late: Set<string>;
  /** The shapes of the statements that were scheduled after a wait for silence. */
  readonly shapes: Set<string>;
  /** Resolves when the calls that were started before have reached their first statement. */
  started: Promise<void>;
};

/** The progress of a call in one order. */
type Progress = {
  readonly board: Switchboard;
  readonly pace: Pace;
  readonly work: Work;
  readonly caller: Caller;
  /** The number of statements that the scheduler has and has not answered. */
  unanswered: number;
  result: PromiseSettledResult<unknown> | undefined;
  lastError: WireError | undefined;
};

/** How often a waiting call checks its limits, and the longest wait for silence. */
const tickMs = 1000;

export function makePace(): Pace {
  const sightings = {
    parallel: new Set<string>(),
    late: new Set<string>(),
    shapes: new Set<string>(),
  };
  return { waits: "always", started: Promise.resolve(), ...sightings };
}

/**
 * Returns a call for the scheduler. Only one call is at work at a time, from its start or an answer until its next
 * statement or its end, so that a statement on a shared connection has only one possible sender.
 */
export function proxiedCall(board: Switchboard, pace: Pace, work: Work): Call {
  return {
    name: work.name,
    run: async (_, controls) => {
      const caller = makeCaller(work.name, controls);
      const progress: Progress = {
        board,
        pace,
        work,
        caller,
        unanswered: 0,
        result: undefined,
        lastError: undefined,
      };
      board.callers = [...board.callers, caller];
      const previous = Promise.all([pace.started, resumeLinks(board)]);
      let onRest: () => void = () => undefined;
      pace.started = new Promise((resolve) => {
        onRest = resolve;
      });
      // The calls before it may take longer than the scheduler waits for a silent call.
      const timer = setInterval(() => caller.isAtWork || controls.setBusy(true), tickMs);
      await previous;
      clearInterval(timer);
      try {
        if (!controls.isOver()) await follow(progress, onRest);
      } catch (error) {
        controls.fail(error);
        return undefined;
      } finally {
        caller.isAtWork = false;
        onRest();
      }
      caller.isFinished = true;
      if (progress.result?.status === "rejected") throw progress.result.reason;
      return progress.result?.value;
    },
  };
}

/** Starts a call, and passes its statements to the scheduler until it is over. */
async function follow(progress: Progress, onRest: () => void): Promise<void> {
  const { board, work, caller } = progress;
  const { controls, bell } = caller;
  caller.isAtWork = true;
  controls.setBusy(true);
  const context = {
    step: (name: string) => step(board, caller, name),
    lastError: () => progress.lastError,
  };
  void Promise.allSettled([work.start(context)]).then(([result]) => {
    progress.result = result;
    bell.ring();
  });
  for (;;) {
    await untilRest(progress);
    const arrivals = caller.arrivals
      .splice(0)
      .sort((one, other) => (one.rank < other.rank ? -1 : 1));
    if (arrivals.length + progress.unanswered === 0) return;
    caller.isAtWork = false;
    progress.unanswered += arrivals.length;
    for (const { text, submit } of arrivals) submit((delivery) => resume(progress, text, delivery));
    // An explicit step reaches the scheduler a moment later.
    if (arrivals.some(({ rank }) => rank === "")) await setImmediate();
    if (!caller.isAtWork) controls.setBusy(false);
    onRest();
    while (!caller.isAtWork) await bell.next(tickMs);
  }
}

function resume(progress: Progress, text: string, delivery: Delivery): void {
  const { caller } = progress;
  const error = !delivery.ok && delivery.error instanceof WireError ? delivery.error : undefined;
  // 25P02 only repeats that the transaction has failed.
  const isCleanup =
    error === undefined
      ? kindOf(text) === "end" || /^rollback\b/i.test(text)
      : error.code === "25P02";
  if (!isCleanup) progress.lastError = error;
  progress.unanswered -= 1;
  caller.isAtWork = true;
  caller.controls.setBusy(true);
  caller.bell.ring();
}

function step(board: Switchboard, caller: Caller, name: string): Promise<void> {
  const text = stepText(name);
  return new Promise((resolve, reject) => {
    const submit = (onAnswer: (delivery: Delivery) => void) =>
      void caller.controls
        .step(name)
        .finally(() => onAnswer({ ok: true, result: undefined }))
        .then(resolve, reject);
    if (deliver(caller, { text, rank: "", submit })) return;
    if (!isDraining(board)) fail(board, new Stray(caller.name, text));
    resolve();
  });
}

/** Waits until a call has reached its next statements, or is over. */
async function untilRest(progress: Progress): Promise<void> {
  const { board, pace, work, caller } = progress;
  const open = () => caller.arrivals.length + progress.unanswered;
  const isAtRest = () => open() > 0 || isOver(progress);
  let isCareful: boolean;
  do {
    await until(progress, isAtRest);
    isCareful =
      pace.waits === "always" || (pace.waits !== "never" && progress.result !== undefined);
    if (isCareful && !isDraining(board)) await untilSilent(board, work.isComputing, tickMs);
  } while (!isAtRest());
  const [first, second] = caller.arrivals;
  if (!isCareful) {
    if (second !== undefined && !isDraining(board)) fail(board, new Stray(work.name, second.text));
    return;
  }
  for (const { text } of caller.arrivals) pace.shapes.add(shapeOf(text));
  if (open() > 1) pace.parallel.add(work.name);
  if (first !== undefined && isOver(progress)) pace.late.add(work.name);
}

/** A server may commit after it has responded, so a call also has to end its transactions. */
function isOver({ board, work, caller, result }: Progress): boolean {
  if (result === undefined) return false;
  if (isDraining(board)) return true;
  return ![...board.links].some(
    ({ channel }) =>
      (work.disconnects && channel.owner === work.name) ||
      (caller.channels.has(channel) && channel.transaction.hasTakenTurns),
  );
}

async function until(progress: Progress, isDone: () => boolean): Promise<void> {
  const { work, caller } = progress;
  const began = performance.now();
  for (let [active, ticked] = [began, began]; !isDone(); ) {
    await caller.bell.next(tickMs);
    const now = performance.now();
    if (isDone() || now - ticked < tickMs / 2) continue;
    ticked = now;
    caller.controls.setBusy(true);
    if (work.isComputing()) active = now;
    if (now - active > idleMsMax) throw stalled(progress, idleMsMax);
    if (now - began > computingMsMax) throw stalled(progress, computingMsMax);
  }
}

function stalled({ work, result }: Progress, ms: number): RaceProblem {
  const what = work.disconnects ? "a connection" : "a transaction";
  return new RaceProblem(
    result === undefined
      ? `${work.name} neither sent a statement nor finished within ${ms / 1000} s. Check whether it is waiting for something other than the database, such as a mutex or a full pool.`
      : `${work.name} finished with ${what} still open, and did not close it within ${ms / 1000} s.`,
  );
}
