import { idleMsMax, statementMsMax } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import type { Bell } from "./bell.ts";
import { hold, resume } from "./holding.ts";
import { type Lock, readLocks } from "./locks.ts";
import type { Session, SessionAnswer } from "./session.ts";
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
};

type Happened = {
  /** The answers with their sides, in the order of arrival. */
  readonly answers: (readonly [number, SessionAnswer])[];
  /** The sessions that ran, with their sides: the one that took the turn, and those that it unblocked. */
  readonly acted: Map<Session, number>;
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
  order.turn = { answers: [], acted: new Map([[request.session, side.place]]) };
  send(order, side, request);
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
    order.turn.acted.set(next.request.session, next.place);
    next.request.state = "sent";
    resume(next.request.session.process);
  }
}

/** Reads the locks of all sessions. */
export function look({ world }: Pick<Order, "world">): Promise<readonly Lock[]> {
  return readLocks(
    world.observer,
    world.sessions.flat().map(({ process }) => process),
  );
}

/** Returns whether a request still waits for the lock that it reported, and not for another. */
function isStillWaiting({ session, lock }: Request, locks: readonly Lock[]): boolean {
  return locks.some(
    ({ process, isGranted, name }) => process === session.process && !isGranted && name === lock,
  );
}

function send(order: Order, side: Side, request: Request): void {
  const { session, query, settle } = request;
  request.state = "sent";
  session.onWait = (lock) => {
    if (request.state !== "sent") return;
    request.state = "waits";
    request.lock = lock;
    order.waits += 1;
    request.since = order.waits;
    order.bell.ring();
  };
  void session.send(query).then(([answer, delivery]) => {
    order.turn.answers.push([side.place, answer]);
    side.requests.splice(side.requests.indexOf(request), 1);
    side.isAtWork = true;
    settle(delivery);
    if (side.requests.length > 0) void restSoon(order, side);
    order.bell.ring();
  });
}

/** Marks a side as idle after three event loop turns, since it may be awaiting its other statements. */
async function restSoon({ bell }: Order, side: Side): Promise<void> {
  for (let round = 0; round < 3; round += 1) await new Promise((resolve) => setImmediate(resolve));
  side.isAtWork = false;
  bell.ring();
}

/** Waits until no call and no statement is running. */
export async function untilQuiet({ sides, bell }: Order): Promise<void> {
  for (;;) {
    const atWork = sides.find(({ isAtWork }) => isAtWork);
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
