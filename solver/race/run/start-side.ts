import type pg from "pg";
import { stepText } from "../step-text.ts";
import type { Bell } from "./bell.ts";
import type { Session } from "./session.ts";
import { Abandoned, type Call, type Connection, isBegin, type Request, type Side } from "./side.ts";
import { giveSlot, type Slots, takeSlot } from "./slots.ts";
import type { World } from "./world.ts";

export type StartedSide = {
  readonly side: Side;
  /** Rejects the call's further requests. */
  readonly abandon: () => void;
};

type Begun = Pick<Request, "begin" | "opening">;

/** Starts a side's call. Its statements are parked until the scheduler sends them. */
export function startSide(
  world: Pick<World, "sessions" | "openSession">,
  bell: Bell,
  { place, call, slots }: { readonly place: number; readonly call: Call; readonly slots: Slots },
): StartedSide {
  const side: Side = { place, name: call.name, requests: [], isAtWork: true, ended: undefined };
  const inUse = new Set<number>();
  const begun = new Map<Session, Begun>();
  let isOver = false;
  const refuse = () => {
    if (isOver) throw new Abandoned("this interleaving has ended");
  };
  const park = (session: Session, query: pg.QueryConfig) =>
    new Promise((resolve, reject) => {
      const opened = begun.get(session);
      begun.delete(session);
      side.requests.push({
        session,
        query,
        begin: opened?.begin,
        opening: opened?.opening,
        isImplicit: false,
        settle: (delivery) => (delivery.ok ? resolve(delivery.result) : reject(delivery.error)),
        state: "parked",
        lock: "",
        since: 0,
      });
      side.isAtWork = false;
      bell.ring();
    });
  const ask = async (session: Session, query: pg.QueryConfig): Promise<unknown> => {
    refuse();
    const isFree = side.requests.every((request) => request.session !== session);
    if (!isFree || !isBegin(query.text)) return park(session, query);
    return begin(session, query, begun);
  };
  const setAtWork = (isAtWork: boolean) => {
    side.isAtWork = isAtWork;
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
    await takeSlot(slots, setAtWork);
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
  const end = (ended: Side["ended"]) => {
    side.ended = ended;
    side.isAtWork = false;
    bell.ring();
  };
  const setWaiting = (isAtWork: boolean) => {
    // Like a full pool, a wait for another call makes turns depend on each other in ways that no lock shows.
    slots.wasFull = true;
    setAtWork(isAtWork);
  };
  const run = async () => call.run(connect, { step, setAtWork: setWaiting });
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
