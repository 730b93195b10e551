import type pg from "pg";
import type { Bell } from "./bell.ts";
import type { Session } from "./session.ts";
import { Abandoned, type Call, isBegin, type Side } from "./side.ts";
import { giveSlot, type Slots, takeSlot } from "./slots.ts";
import type { World } from "./world.ts";

export type StartedSide = {
  readonly side: Side;
  /** Rejects the call's further requests. */
  readonly abandon: () => void;
};

/** Starts a side's call. Its statements are parked until the scheduler sends them. */
export function startSide(
  world: Pick<World, "sessions" | "openSession">,
  bell: Bell,
  { place, call, slots }: { readonly place: number; readonly call: Call; readonly slots: Slots },
): StartedSide {
  const side: Side = { place, name: call.name, requests: [], isAtWork: true, ended: undefined };
  const inUse = new Set<number>();
  const begun = new Map<Session, string>();
  let isOver = false;
  const refuse = () => {
    if (isOver) throw new Abandoned("this interleaving has ended");
  };
  const park = (session: Session, query: pg.QueryConfig) =>
    new Promise((resolve, reject) => {
      const begin = begun.get(session);
      begun.delete(session);
      side.requests.push({
        session,
        query,
        begin,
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
    const [, delivery] = await session.send(query);
    if (!delivery.ok) throw delivery.error;
    begun.set(session, query.text);
    return delivery.result;
  };
  const connect = async () => {
    refuse();
    await takeSlot(slots, (isAtWork) => {
      side.isAtWork = isAtWork;
      bell.ring();
    });
    refuse();
    let number = 0;
    while (inUse.has(number)) number += 1;
    inUse.add(number);
    const session = world.sessions[place]?.[number] ?? (await world.openSession(place));
    return {
      query: (query: pg.QueryConfig) => ask(session, query),
      isInTransaction: () => session.state() !== "none",
      release: () => {
        inUse.delete(number);
        giveSlot(slots);
      },
    };
  };
  const end = (ended: Side["ended"]) => {
    side.ended = ended;
    side.isAtWork = false;
    bell.ring();
  };
  const run = async () => call.run(connect);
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
