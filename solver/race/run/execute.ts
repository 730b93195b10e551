import { Undecided } from "../problem.ts";
import { type Hazards, hazardsOfStatement } from "./hazards.ts";
import { type Probe, probeSession } from "./locks.ts";
import { command, type Delivery, type Session, type SessionAnswer } from "./session.ts";
import type { Request } from "./side.ts";
import { kindOf, type TextKind } from "./sql-text.ts";
import type { World } from "./world.ts";
import { publishCounts } from "./writes.ts";

/** What the scheduler knows about a session in one order. */
export type Trail = {
  /** Whether its open transaction has run a query, so that a probe changes nothing. */
  hasSnapshot: boolean;
  /** Whether its open transaction has run an opaque statement. */
  isOpaque: boolean;
  mayTimeOut: boolean;
  /** The probe after its last statement, if one was taken. */
  probe: Probe | undefined;
};

/** A statement from the start of its turn until its answer. */
export type Running = {
  readonly kind: TextKind;
  readonly hazards: Hazards;
  /** Whether an earlier statement of the transaction was opaque. */
  readonly wasOpaque: boolean;
  /** Whether it begins a transaction, explicitly or in autocommit mode. */
  readonly starts: boolean;
  /** Whether a wait for a lock would end in a timeout. */
  hasLockTimeout: boolean;
  /** Taken after the statement, and before the commit of an autocommit statement. */
  probe: Probe | undefined;
};

/** How statements are sent. It is read again when a statement that has waited is answered. */
export type Sending = {
  /** Whether to put an autocommit query into a transaction, so that its locks can be read before it commits. */
  readonly wraps: boolean;
  readonly probes: boolean;
  /** Whether to leave the commit of an autocommit write to a later turn. */
  readonly splits: boolean;
  /** Whether the order has ended, so that nothing more may commit. */
  readonly isOver: boolean;
};

type Context = {
  readonly trail: Trail;
  readonly running: Running;
  readonly sending: () => Sending;
};

export type Executed = {
  readonly answer: SessionAnswer;
  readonly delivery: Delivery;
  /** Whether this is an autocommit write whose commit is still to be sent. */
  readonly isUncommitted: boolean;
};

/** Thrown before a statement that may change the catalog, if the database has not been copied yet. */
export class NeedsTemplate extends Error {}

/** Classifies a statement that is about to be sent. */
export function startRunning(world: World, request: Request, trail: Trail): Running {
  const { session, query, opening } = request;
  const { functions, anywhere } = world.schema.code;
  const hazards = new Set(hazardsOfStatement(query, functions));
  for (const hazard of hazardsOfStatement({ text: opening ?? "" }, functions)) {
    if (hazard !== "opaque") hazards.add(hazard);
  }
  if (hazards.has("catalog") && !world.hasTemplate() && !world.hasGuests) throw new NeedsTemplate();
  if (hazards.has("session") || anywhere.has("session")) world.spent.add(session);
  if (session.timeouts?.has("other timeout")) hazards.add("other timeout");
  trail.mayTimeOut ||= [hazards, anywhere, session.timeouts].some((it) => it?.has("lock timeout"));
  return {
    kind: kindOf(query.text),
    hazards,
    wasOpaque: trail.isOpaque,
    starts: opening !== undefined || session.state() === "none",
    hasLockTimeout: false,
    probe: undefined,
  };
}

/** Sends a statement together with the commands that the scheduler needs around it. */
export async function execute(world: World, request: Request, context: Context): Promise<Executed> {
  const { session, opening } = request;
  const { trail, running, sending } = context;
  // BEGIN was sent when the call asked for it. Repeating it makes now() the time of this turn.
  if (opening !== undefined) await command(session, `rollback; ${opening}`);
  if (trail.mayTimeOut) running.hasLockTimeout = await hasLockTimeout(request, running);
  const isWrapped = running.kind === "query" && session.state() === "none" && sending().wraps;
  if (isWrapped) await command(session, "begin");
  let [answer, delivery] = await request.send();
  await observe(session, context, isWrapped);
  const isUncommitted = isWrapped && sending().splits && hasWritten(running.probe);
  if (isWrapped && !isUncommitted) {
    const ended = await session.send({ text: sending().isOver ? "rollback" : "commit" });
    if (delivery.ok && !ended[1].ok) [answer, delivery] = ended;
  }
  await noteEnd(world, request, context);
  return { answer, delivery, isUncommitted };
}

/** Probes a transaction after its statement, where that is wanted and changes nothing. */
async function observe(session: Session, context: Context, isWrapped: boolean): Promise<void> {
  const { trail, running, sending } = context;
  const isOpen = session.state() === "open";
  const isQuery = running.kind === "query";
  trail.hasSnapshot = isOpen && (isQuery || (running.kind !== "other" && trail.hasSnapshot));
  const { probes, splits, isOver } = sending();
  const isWanted = !isOver && (probes || (isWrapped && splits));
  if (isOpen && isQuery && isWanted) running.probe = await probeSession(session);
  trail.probe = running.probe;
}

/** Records whether the transaction has ended, and publishes its counts if so. */
async function noteEnd(world: World, { session, query }: Request, context: Context): Promise<void> {
  const { trail, running } = context;
  if (session.state() === "none") {
    Object.assign(trail, { hasSnapshot: false, isOpaque: false, probe: undefined });
    if (world.needsCounts) await session.send({ text: publishCounts });
    return;
  }
  trail.isOpaque ||= running.hazards.has("opaque");
  world.marks.hasUncounted ||= running.kind === "other" && /\b(?:commit|end)\b/i.test(query.text);
}

/** Returns why a race is not decided when a statement waits with `lock_timeout` set. */
export function lockTimeoutOf(name: string, text: string): Undecided {
  return new Undecided(
    `timeouts are not explored, and ${name} waits for a lock with lock_timeout set: ${text}`,
  );
}

/** Throws when a timer has ended a statement, since that depends on the machine's speed. */
export function refuseTimeout(name: string, text: string, answer: SessionAnswer): void {
  const message = "refused" in answer ? answer.message : "";
  const limit = /^(?:canceling statement|terminating connection) due to (.*) timeout$/.exec(
    message,
  )?.[1];
  if (limit === undefined) return;
  if (limit === "lock") throw lockTimeoutOf(name, text);
  throw new Undecided(
    `timeouts are not explored, and ${name} reached its ${limit} timeout: ${text}`,
  );
}

async function hasLockTimeout({ session, query }: Request, running: Running): Promise<boolean> {
  if (session.state() === "failed") return false;
  // The statement itself may set it, or a function that it calls.
  const isCleared = /\block_timeout\W+(?:to\W+)?0(?![.\d])/i.test(query.text);
  if (running.hazards.has("lock timeout") && !isCleared) return true;
  return (await command(session, "show lock_timeout")).rows[0]?.[0] !== "0";
}

/** A transaction gets its id when it first writes or locks a row. */
export function hasWritten(probe: Probe | undefined): boolean {
  return probe?.locks.some(({ kind }) => kind === "transactionid") ?? false;
}
