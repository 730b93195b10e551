import type pg from "pg";
import { stepText } from "../step-text.ts";
import type { Bell } from "./bell.ts";
import type { Session } from "./session.ts";
import {
  abandoned,
  type Call,
  type Connection,
  type Controls,
  isBegin,
  type Side,
  type Statement,
} from "./side.ts";
import { giveSlot, type Slots, takeSlot } from "./slots.ts";
import type { World } from "./world.ts";

export type StartedSide = {
  readonly side: Side;
  /** Rejects the call's further requests. */
  readonly abandon: () => void;
};

type SideOptions = Pick<Controls, "fail"> & {
  readonly place: number;
  readonly call: Call;
  readonly slots: Slots;
};

type Begun = Pick<Statement, "begin" | "opening">;

/** Starts a side's call. Its statements are parked until the scheduler sends them. */
export function startSide(
  world: Pick<World, "sessions" | "openSession">,
  bell: Bell,
  { place, call, slots, fail }: SideOptions,
): StartedSide {
  const side = newSide(place, call.name);
  const inUse = new Set<number>();
  const begun = new Map<Session, Begun>();
  let isOver = false;
  const refuse = () => {
    if (isOver) throw abandoned();
  };
  const submit = (statement: Statement) => {
    if (isOver) statement.settle({ ok: false, error: abandoned() });
    else park(side, bell, statement);
  };
  const ask = async (session: Session, query: pg.QueryConfig): Promise<unknown> => {
    refuse();
    const isFree = side.requests.every((request) => request.session !== session);
    if (isFree && isBegin(query.text)) return begin(session, query, begun);
    const opened = begun.get(session) ?? { begin: undefined, opening: undefined };
    begun.delete(session);
    return inTurn({ session, query, send: () => session.send(query), ...opened }, submit);
  };
  const change = (state: Partial<Pick<Side, "isAtWork" | "isBusy" | "ended">>) => {
    Object.assign(side, state);
    bell.ring();
  };
  const takeSession = async () => {
    refuse();
    let number = 0;
    while (inUse.has(number)) number += 1;
    inUse.add(number);
    return { number, session: world.sessions[place]?.[number] ?? (await world.openSession(place)) };
  };
  const connect = async (): Promise<Connection> => {
    refuse();
    await takeSlot(slots, (isAtWork) => change({ isAtWork }));
    const { number, session } = await takeSession();
    return {
      query: (query) => ask(session, query),
      isInTransaction: () => session.state() !== "none",
      number,
      onNotice: (listener) => {
        session.onNotice = listener;
      },
      release: (isClosed = false) => {
        if (!isClosed) inUse.delete(number);
        giveSlot(slots);
      },
    };
  };
  const step = async (name: string) => {
    const { number, session } = await takeSession();
    await ask(session, { text: stepText(name) });
    inUse.delete(number);
  };
  const end = (ended: Side["ended"]) => change({ ended, isAtWork: false, isBusy: false });
  const setWaiting = (isAtWork: boolean) => {
    // Like a full pool, a wait for another call makes turns depend on each other in ways that no lock shows.
    slots.wasFull = true;
    change({ isAtWork });
  };
  const setBusy = (isBusy: boolean) => change({ isBusy });
  const controls = { step, setAtWork: setWaiting, submit, setBusy, fail, isOver: () => isOver };
  const run = async () => call.run(connect, controls);
  void run().then(
    (returned) => end({ ok: true, returned }),
    (thrown: unknown) => end({ ok: false, thrown }),
  );
  return {
    side,
    abandon: () => {
      isOver = true;
    },
  };
}

function newSide(place: number, name: string): Side {
  const progress = { isAtWork: true, isBusy: false, ended: undefined };
  return { place, name, requests: [], sessions: new Set(), ...progress };
}

function park(side: Side, bell: Bell, statement: Statement): void {
  side.requests.push({ ...statement, isImplicit: false, state: "parked", lock: "", since: 0 });
  side.sessions.add(statement.session);
  side.isAtWork = false;
  bell.ring();
}

/** Submits a statement, and resolves with the driver's result. */
function inTurn(
  statement: Omit<Statement, "settle">,
  submit: Controls["submit"],
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const settle: Statement["settle"] = (delivery) =>
      delivery.ok ? resolve(delivery.result) : reject(delivery.error);
    submit({ ...statement, settle });
  });
}

/** Sends BEGIN at once, so that the call gets the server's answer, and records it for the next statement. */
async function begin(
  session: Session,
  query: pg.QueryConfig,
  begun: Map<Session, Begun>,
): Promise<unknown> {
  const earlier = begun.get(session)?.opening ?? (session.state() === "none" ? "" : undefined);
  const opening = earlier === undefined ? undefined : `${earlier}\n;${query.text}`;
  begun.set(session, { begin: query.text, opening });
  const [, delivery] = await session.send(query);
  if (delivery.ok) return delivery.result;
  begun.delete(session);
  throw delivery.error;
}
