import type { ClientClass } from "@receipts/postgres/connect.ts";
import type pg from "pg";
import type { Database, Session } from "./database.ts";
import { getOnlyRow, getText } from "./row.ts";
import { isFunctionUnavailable, readTimeline } from "./timeline.ts";

/** A pool on one of the hosts of a URL. */
export type Host = {
  readonly Client: ClientClass;
  readonly database: Database;
  /** Undefined if the server hides it. */
  readonly history: History | undefined;
  /** Breaks every connection of the pool, now and later, so that all of its transactions fail. */
  readonly disconnect: () => void;
  /** Ends a pool that has no transactions, even if its server does not answer. */
  readonly close: () => Promise<void>;
};

/** A standby has the cluster of its primary, while a dump's copy or a logical replica has its own. */
type History = { readonly cluster: string; readonly timeline: number };

export type OpenPool = (Client: ClientClass) => Promise<Database>;

type Deadline = { readonly timeoutMs: number; readonly signal: AbortSignal };

/** Opens a pool and reads its server's history. Rejects at the deadline. */
export async function openHost(
  Client: ClientClass,
  openPool: OpenPool,
  deadline?: Deadline,
): Promise<Host> {
  deadline?.signal.throwIfAborted();
  const { TrackedClient, disconnect } = trackClients(Client);
  const timer = deadline && setTimeout(disconnect, deadline.timeoutMs);
  deadline?.signal.addEventListener("abort", disconnect);
  try {
    const database = await openPool(TrackedClient);
    const history = await database.transaction("owner", readHistory).catch((error: unknown) => {
      if (isFunctionUnavailable(error)) return undefined;
      throw error;
    });
    const close = () => database.close().then(disconnect);
    return { Client, database, history, disconnect, close };
  } catch (error) {
    disconnect();
    throw error;
  } finally {
    clearTimeout(timer);
    deadline?.signal.removeEventListener("abort", disconnect);
  }
}

/**
 * Returns whether a host was promoted after the former one. That excludes another cluster, a former primary that has started
 * again as a primary, and the former one's timeline: a clone's, or its own behind another pooler.
 */
export function isSuccessor(next: History | undefined, former: History | undefined): boolean {
  if (next === undefined || former === undefined) return false;
  return next.cluster === former.cluster && next.timeline > former.timeline;
}

function trackClients(Client: ClientClass): {
  readonly TrackedClient: ClientClass;
  readonly disconnect: () => void;
} {
  const clients = new Set<pg.Client>();
  let isDisconnected = false;
  const disconnect = () => {
    isDisconnected = true;
    for (const client of clients) client.connection.stream.destroy();
  };
  class TrackedClient extends Client {
    constructor(options?: pg.ClientConfig) {
      super(options);
      clients.add(this);
      this.once("end", () => clients.delete(this));
      // The pool starts to connect as soon as the constructor returns.
      if (isDisconnected) queueMicrotask(disconnect);
    }
  }
  return { TrackedClient, disconnect };
}

async function readHistory(session: Session): Promise<History> {
  const [rows, timeline] = await Promise.all([
    session.query("select system_identifier::text as cluster from pg_control_system()"),
    readTimeline(session),
  ]);
  return { cluster: getText(getOnlyRow(rows), "cluster"), timeline };
}
