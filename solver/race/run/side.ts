import type pg from "pg";
import type { Delivery, Reply, Session } from "./session.ts";

/** The connection that a call uses. */
export type Connection = {
  /** Resolves with the driver's own result, when it is this statement's turn. */
  readonly query: (query: pg.QueryConfig) => Promise<unknown>;
  readonly isInTransaction: () => boolean;
  /** Identifies the session among those of its side. A released session keeps its state. */
  readonly number: number;
  /** Sets the listener for the session's notices. */
  readonly onNotice: (listener: (notice: unknown) => void) => void;
  /** Frees the pool slot. With `isClosed`, the session is not used again in this order. */
  readonly release: (isClosed?: boolean) => void;
};

/** Scheduler functions for a call that does more than send statements. */
export type Controls = {
  /** Resolves in a turn of its own, which depends on every other turn. It needs no pool slot. */
  readonly step: (name: string) => Promise<void>;
  /** Marks the call as running, or as waiting for another call in the same process. */
  readonly setAtWork: (isAtWork: boolean) => void;
  /** Parks a statement on a session that the call has brought along. */
  readonly submit: (statement: Statement) => void;
  /** While a call is busy, no turn is taken, even if it has parked a statement. */
  readonly setBusy: (isBusy: boolean) => void;
  /** Ends the order with an error. */
  readonly fail: (error: unknown) => void;
  /** Returns whether the order has ended. */
  readonly isOver: () => boolean;
};

/** One side of a race: its code asks for connections, sends statements, and ends. */
export type Call = {
  readonly name: string;
  readonly run: (connect: () => Promise<Connection>, controls: Controls) => Promise<unknown>;
};

/** A statement that needs a turn. */
export type Statement = {
  readonly session: Session;
  readonly query: pg.QueryConfig;
  /** Sends it to the server, in the form in which the code sent it. */
  readonly send: () => Promise<Reply>;
  /** The BEGIN that was sent just before, if any. */
  readonly begin: string | undefined;
  /** The commands that opened the transaction, if this is its first statement. They are repeated in its turn. */
  readonly opening: string | undefined;
  readonly settle: (delivery: Delivery) => void;
};

/** A statement that the code has sent and that has no answer yet. */
export type Request = Statement & {
  /** Whether this is the commit of an autocommit statement, which the scheduler sends as a separate turn. */
  readonly isImplicit: boolean;
  /** A request is parked until its turn, then sent, and may then wait for a lock. */
  state: "parked" | "sent" | "waits";
  /** The lock that it waits for, and the sequence number of that wait. */
  lock: string;
  since: number;
};

/** How the code of a side ended. */
export type Ended =
  | { readonly ok: true; readonly returned: unknown }
  | { readonly ok: false; readonly thrown: unknown };

/** One side in one order. */
export type Side = {
  readonly place: number;
  readonly name: string;
  /** In the order in which the code sent them. */
  readonly requests: Request[];
  /** Whether the call is running towards its next statement or its end. */
  isAtWork: boolean;
  /** Whether it may still send further statements beside those that are parked. */
  isBusy: boolean;
  /** The sessions on which it has sent statements. */
  readonly sessions: Set<Session>;
  ended: Ended | undefined;
};

/** Thrown into calls that are still running when their order ends. */
export class Abandoned extends Error {
  override readonly name = "Abandoned";
}

export function abandoned(): Abandoned {
  return new Abandoned("this interleaving has ended");
}

/** Returns the statement for a side's next turn. A connection runs one statement at a time. */
export function nextRequest({ requests }: Side): Request | undefined {
  return requests.find(
    (request, at) =>
      request.state === "parked" &&
      !requests.slice(0, at).some(({ session }) => session === request.session),
  );
}

/**
 * Returns whether a text only opens a transaction and changes its settings. Other sides cannot observe that,
 * so it takes no turn. SET CONSTRAINTS is excluded because it runs checks.
 */
export function isBegin(text: string): boolean {
  const bare = text.replace(/--[^\n]*|\/\*[\s\S]*?\*\//g, " ");
  const [first = "", ...rest] = bare.split(";").map((part) => part.trim());
  return (
    /^(begin|start\s+transaction)\b/i.test(first) &&
    rest.every((part) => part === "" || /^set\s+(?!constraints\b)/i.test(part))
  );
}
