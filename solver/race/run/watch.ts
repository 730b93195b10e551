import { isStep } from "../step-text.ts";
import { type Part, partOf, type Touched, touchedBy, untouched } from "./footprint.ts";
import type { Session } from "./session.ts";
import type { Request, Side } from "./side.ts";
import { look, type Order, takeTurn } from "./take-turn.ts";
import type { Tables } from "./world.ts";

/** The observed effects of a turn, apart from its answers. */
export type Seen = {
  /** The footprint of each side that ran in the turn. */
  readonly parts: readonly Part[];
  /** The tables before and after, where a transaction ended. */
  readonly committed: { readonly before: Tables; readonly after: Tables } | undefined;
};

/** Takes turns, and observes what they touch and commit. */
export type Watch = {
  readonly takeSeen: (side: Side, request: Request) => Promise<Seen>;
  /** Takes a known turn without observing it. `isAlone` promises that it unblocks no other side. */
  readonly takeUnseen: (side: Side, request: Request, isAlone: boolean) => Promise<undefined>;
};

/** Watches an order from its first turn on. */
export function watchOrder(order: Order): Watch {
  const { world } = order;
  let touched: ReadonlyMap<Session, Touched> | undefined = new Map();
  let tables = world.initial;
  const readTouched = async (locks = look(order)) => {
    const seen = await locks;
    const sessions = world.sessions.flat();
    return new Map(sessions.map((session) => [session, touchedBy(session, seen, world.schema)]));
  };
  return {
    takeUnseen: async (side, request, isAlone) => {
      await takeTurn(order, side, request, isAlone);
      touched = undefined;
      return undefined;
    },
    takeSeen: async (side, request) => {
      if (touched === undefined) {
        const locks = look(order);
        [touched, tables] = [await readTouched(locks), await world.readTables(tables, await locks)];
      }
      const before = touched;
      const locks = (await takeTurn(order, side, request)) ?? (await look(order));
      const after = await readTouched(Promise.resolve(locks));
      touched = after;
      const { acted, answers } = order.turn;
      const refused = new Set(
        answers.flatMap(([place, answer]) => ("refused" in answer ? place : [])),
      );
      const parts = [...acted].map(([session, place]) =>
        partOf(
          place,
          { before: before.get(session) ?? untouched, after: after.get(session) ?? untouched },
          {
            // Like a failed statement, an explicit step has an unknown footprint.
            isRefused: refused.has(place) || isStep(request.query.text),
            isDeferring: world.schema.isDeferring,
          },
        ),
      );
      const isOver = [...acted.keys()].some((session) => session.state() !== "open");
      if (!isOver) return { parts, committed: undefined };
      const earlier = tables;
      tables = await world.readTables(earlier, locks);
      return { parts, committed: { before: earlier, after: tables } };
    },
  };
}
