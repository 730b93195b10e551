import { idleMsMax, statementMsMax } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import type { Bell } from "./bell.ts";
import {
  type Executed,
  execute,
  lockTimeoutOf,
  type Running,
  refuseTimeout,
  type Sending,
  startRunning,
  type Trail,
} from "./execute.ts";
import { hold, resume } from "./holding.ts";
import { type Lock, readLocks } from "./locks.ts";
import type { Session, SessionAnswer, SessionState } from "./session.ts";
import type { Request, Side } from "./side.ts";
import type { World } from "./world.ts";

/** The state of a running order. */
export type Order = {
  readonly world: World;
  readonly bell: Bell;
  readonly sides: readonly Side[];
  /** What has happened in the turn so far. */
  turn: Happened;
  /** Numbers the waits, to find the oldest. */
  waits: number;
  sending: Sending;
  readonly trails: Map<Session, Trail>;
  /** The statements that were sent and have no answer yet. */
  readonly running: Map<Request, { readonly running: Running; readonly done: Promise<void> }>;
  /** An error from the background, which the scheduler rethrows. */
  failure: { readonly error: unknown } | undefined;
};

/** The text and the answer of the commit of an autocommit statement, where it is a turn of its own. */
export const implicitText = "commit -- autocommit";
export const implicitAnswer: SessionAnswer = { done: "COMMIT", columns: undefined, rows: [] };

/** A session that ran in a turn. */
export type Actor = {
  readonly side: number;
  readonly running: Running;
  /** `undefined` while it waits. */
  answer: SessionAnswer | undefined;
  /** The state of its transaction at the answer. The call may begin another one before the turn is over. */
  state: SessionState;
};

type Happened = {
  /** The answers with their sides, in the order of arrival. */
  readonly answers: (readonly [number, SessionAnswer])[];
  /** The sessions that ran: the one that took the turn, and those that it unblocked. */
  readonly acted: Map<Session, Actor>;
};

/**
 * Sends a statement, and waits until every side has reached its next statement, a lock or its end. Resumes
 * unblocked sessions one at a time, the longest waiting first; `isAlone` promises that there are none. Returns
 * the locks after the turn if it had to read them.
 */
export async function takeTurn(
  order: Order,
  side: Side,
  request: Request,
  isAlone = false,
): Promise<readonly Lock[] | undefined> {
  const running = startRunning(order.world, request, trailOf(order, request.session));
  const actor: Actor = { side: side.place, running, answer: undefined, state: "open" };
  order.turn = { answers: [], acted: new Map([[request.session, actor]]) };
  send(order, side, request, running);
  for (;;) {
    await untilQuiet(order);
    const waiting = order.sides.flatMap(({ place, requests }) =>
      requests.flatMap((each) => (each.state === "waits" ? [{ place, request: each }] : [])),
    );
    if (waiting.length === 0) return undefined;
    for (const { request: each } of waiting) hold(each.session.process);
    if (isAlone) return undefined;
    // The server grants a released lock before it answers, so one read shows which sessions are unblocked.
    const locks = await look(order);
    const [next] = waiting
      .filter(({ request: each }) => !isStillWaiting(each, locks))
      .sort((one, other) => one.request.since - other.request.since);
    if (next === undefined) return locks;
    const resumed = runningOf(order, next.request);
    order.turn.acted.set(next.request.session, {
      side: next.place,
      running: resumed,
      answer: undefined,
      state: "open",
    });
    next.request.state = "sent";
    resume(next.request.session.process);
  }
}

/** Returns what is known about a session in this order. */
export function trailOf({ trails }: Order, session: Session): Trail {
  const fresh = { hasSnapshot: false, isOpaque: false, mayTimeOut: false, probe: undefined };
  const trail = trails.get(session) ?? fresh;
  trails.set(session, trail);
  return trail;
}

function runningOf({ running }: Order, request: Request): Running {
  const found = running.get(request);
  if (found === undefined) throw new Error(`${request.query.text} is not running`);
  return found.running;
}

/** Reads the locks of all sessions that have sent a statement. */
export function look({ world, sides }: Order): Promise<readonly Lock[]> {
  const processes = sides.flatMap(({ sessions }) => [...sessions].map(({ process }) => process));
  return readLocks(world.observer, processes);
}

/** Makes the scheduler throw an error from the background. */
export function failOrder(order: Order, error: unknown): void {
  order.failure ??= { error };
  order.bell.ring();
}

/** Returns whether a request still waits for the lock that it reported, and not for another. */
function isStillWaiting({ session, lock }: Request, locks: readonly Lock[]): boolean {
  return locks.some(
    ({ process, isGranted, name }) => process === session.process && !isGranted && name === lock,
  );
}

function send(order: Order, side: Side, request: Request, running: Running): void {
  const { session, query } = request;
  const fail = (error: unknown) => failOrder(order, error);
  request.state = "sent";
  session.onWait = (lock) => {
    if (request.state !== "sent" || !order.running.has(request)) return;
    request.state = "waits";
    request.lock = lock;
    order.waits += 1;
    request.since = order.waits;
    if (running.hasLockTimeout) fail(lockTimeoutOf(side.name, query.text));
    order.bell.ring();
  };
  const sending = () => order.sending;
  const done = execute(order.world, request, { trail: trailOf(order, session), running, sending })
    .then((executed) => answer(order, side, request, executed))
    .catch(fail);
  order.running.set(request, { running, done });
}

/** Hands a statement's answer to its call, or parks the commit that must come first. */
function answer(order: Order, side: Side, request: Request, executed: Executed): void {
  const { delivery, isUncommitted } = executed;
  const given = request.isImplicit && delivery.ok ? implicitAnswer : executed.answer;
  order.running.delete(request);
  refuseTimeout(side.name, request.query.text, given);
  order.turn.answers.push([side.place, given]);
  const actor = order.turn.acted.get(request.session);
  if (actor !== undefined) Object.assign(actor, { answer: given, state: request.session.state() });
  const at = side.requests.indexOf(request);
  if (isUncommitted) {
    side.requests[at] = {
      ...request,
      query: { text: implicitText },
      send: () => request.session.send({ text: implicitText }),
      isImplicit: true,
      settle: (committed) => request.settle(committed.ok ? delivery : committed),
      state: "parked",
    };
  } else {
    side.requests.splice(at, 1);
    side.isAtWork = true;
    request.settle(delivery);
    if (side.requests.length > 0) void restSoon(order, side);
  }
  order.bell.ring();
}

/** Marks a side as idle after three event loop turns, since it may be awaiting its other statements. */
async function restSoon({ bell }: Order, side: Side): Promise<void> {
  for (let round = 0; round < 3; round += 1) await new Promise((resolve) => setImmediate(resolve));
  side.isAtWork = false;
  bell.ring();
}

/** Waits until no call and no statement is running. */
export async function untilQuiet(order: Order): Promise<void> {
  const { sides, bell } = order;
  for (;;) {
    if (order.failure !== undefined) throw order.failure.error;
    const atWork = sides.find(({ isAtWork, isBusy }) => isAtWork || isBusy);
    const sent = sides.flatMap(({ requests }) => requests).find(({ state }) => state === "sent");
    if (atWork === undefined && sent === undefined) return;
    const limit = sent === undefined ? idleMsMax : statementMsMax;
    if (await bell.next(limit)) continue;
    const seconds = limit / 1000;
    if (sent !== undefined) {
      throw new RaceProblem(
        `The server did not respond within ${seconds} s to: ${sent.query.text}`,
      );
    }
    throw new RaceProblem(
      `${atWork?.name} neither sent a statement nor finished within ${seconds} s. Check whether it is waiting for something other than the database.`,
    );
  }
}
