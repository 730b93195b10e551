import { hasWritten } from "./execute.ts";
import { emptyPart, footprintOf, type Part } from "./footprint.ts";
import type { Hazard, Hazards } from "./hazards.ts";
import { type Lock, type Probe, probeSession } from "./locks.ts";
import type { Session, SessionAnswer } from "./session.ts";
import type { Request, Side } from "./side.ts";
import { isCompound, kindOf } from "./sql-text.ts";
import { type Actor, look, type Order, takeTurn, trailOf } from "./take-turn.ts";
import type { Tables } from "./world.ts";

/** The observed effects of a turn, apart from its answers. */
export type Seen = {
  /** The footprints of the sides that ran in the turn. */
  readonly parts: readonly Part[];
  /** The hazards of the code that may have run. */
  readonly hazards: Hazards;
  /** Whether a session was resumed after a wait. */
  readonly resumes: boolean;
  /** Whether a query in autocommit mode ran, and may have written. */
  readonly autocommits: boolean;
  /** Whether a table is locked against readers after the turn, so that its rows cannot be read. */
  readonly hidesRows: boolean;
  /** Whether the turn's text has several statements, or a write and its commit, that cannot be separated. */
  readonly isCompound: boolean;
  /** The tables before and after, where a transaction may have ended. */
  readonly committed: { readonly before: Tables; readonly after: Tables } | undefined;
};

/** A turn as an earlier run took it. */
type Earlier = {
  readonly answers: readonly (readonly [number, SessionAnswer])[];
  readonly seen: Seen | undefined;
};

/** Takes turns, and observes what they touch and commit. */
export type Watch = {
  readonly takeSeen: (side: Side, request: Request) => Promise<Seen>;
  /** Takes a known turn without observing it. */
  readonly takeUnseen: (side: Side, request: Request, earlier: Earlier) => Promise<undefined>;
};

/** Watches an order from its first turn on. Without `hasFootprints`, it observes only the committed rows. */
export function watchOrder(order: Order, hasFootprints: boolean): Watch {
  const { world } = order;
  /** The locks of all sessions; `undefined` after a turn that was not observed. */
  let locks: readonly Lock[] | undefined = [];
  let tables = world.initial;
  const sendWith = (wraps: boolean, probes: boolean) => {
    order.sending = { ...order.sending, wraps: wraps || order.sending.splits, probes };
  };
  return {
    takeUnseen: async (side, request, { answers, seen }) => {
      // A statement that waits may be resumed in an observed turn.
      sendWith(hasFootprints && answers[0]?.[0] !== side.place, false);
      await takeTurn(order, side, request, seen?.resumes === false);
      locks = undefined;
      return undefined;
    },
    takeSeen: async (side, request) => {
      const before = locks ?? (await look(order));
      if (locks === undefined) tables = await world.readTables(tables, before);
      const baseline = hasFootprints ? await baselineOf(order, request.session) : undefined;
      const isAutocommit = request.session.state() === "none";
      const bystanders = order.sides.map(progressOf);
      sendWith(hasFootprints, hasFootprints);
      const after =
        (await takeTurn(order, side, request)) ??
        locksWithoutAsking(order, request.session, before) ??
        (await look(order));
      locks = after;
      const actors = [...order.turn.acted];
      const footprints = actors.map(([session, actor]) => {
        const { running, answer } = actor;
        if (!hasFootprints)
          return { parts: [emptyPart(actor.side, true)], hazards: running.hazards };
        const isOwn = ({ process }: Lock) => process === session.process;
        const isResumed = session !== request.session;
        const observed = {
          ...running,
          side: actor.side,
          outcome: outcomeOf(answer),
          isResumed,
          starts: running.starts && !isResumed,
          ends: actor.state === "none",
          before: before.filter(isOwn),
          after: after.filter(isOwn),
          baseline: isResumed ? undefined : baseline,
        };
        return footprintOf(observed, world.schema);
      });
      // A call that advances without the server's help was woken by something outside the database.
      const woken = order.sides.filter(
        (each) =>
          bystanders[each.place] !== progressOf(each) &&
          !actors.some(([, actor]) => actor.side === each.place),
      );
      const { text } = request.query;
      const earlier = tables;
      const mayCommit = actors.some(
        ([, { state, running }]) => state !== "open" || running.kind === "other",
      );
      if (mayCommit) tables = await world.readTables(earlier, after);
      return {
        parts: [
          ...footprints.flatMap(({ parts }) => parts),
          ...woken.map(({ place }) => emptyPart(place, true)),
        ],
        hazards: new Set<Hazard>(footprints.flatMap(({ hazards }) => [...hazards])),
        resumes: actors.length > 1,
        autocommits: actors.some(([, actor]) => mayHaveAutocommitted(actor)),
        hidesRows: after.some(({ mode }) => mode === "AccessExclusiveLock"),
        isCompound: kindOf(text) === "other" && isCompound(text, isAutocommit),
        committed: mayCommit ? { before: earlier, after: tables } : undefined,
      };
    },
  };
}

/** Returns the probe of a session's transaction before its next statement, if it may be probed. */
async function baselineOf(order: Order, session: Session): Promise<Probe | undefined> {
  const { hasSnapshot, probe } = trailOf(order, session);
  return hasSnapshot ? (probe ?? probeSession(session)) : undefined;
}

/** Saves a round trip where only one session ran, and either its probe lists its locks or it has none left. */
function locksWithoutAsking(
  order: Order,
  session: Session,
  before: readonly Lock[],
): readonly Lock[] | undefined {
  const { acted } = order.turn;
  const isOwn = ({ process }: Lock) => process === session.process;
  const hasNone =
    acted.get(session)?.running.kind === "end" &&
    !before.some((lock) => isOwn(lock) && lock.kind === "advisory");
  const own = hasNone ? [] : trailOf(order, session).probe?.locks;
  if (own === undefined || acted.size > 1) return undefined;
  return [...before.filter((lock) => !isOwn(lock)), ...own];
}

function outcomeOf(answer: SessionAnswer | undefined): "answered" | "refused" | "waits" {
  if (answer === undefined) return "waits";
  return "refused" in answer ? "refused" : "answered";
}

function progressOf({ requests, ended }: Side): string {
  return `${requests.length} ${ended === undefined}`;
}

function mayHaveAutocommitted({ running, answer, state }: Actor): boolean {
  const { kind, probe } = running;
  if (kind !== "query" || outcomeOf(answer) !== "answered") return false;
  return state === "none" && (probe === undefined || hasWritten(probe));
}
