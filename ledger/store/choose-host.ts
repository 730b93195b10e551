import { type ClientClass, connectAsPsql, connectToHost } from "@receipts/postgres/connect.ts";
import { type ConnectionPlan, planConnection } from "@receipts/postgres/connection-plan.ts";
import type { Database } from "./database.ts";
import { type Host, isSuccessor, type OpenPool, openHost } from "./host.ts";
import { createClosableQueue } from "./queue.ts";
import { ConnectionError, getSqlState, ReplicationError, SQL_STATE } from "./sql-state.ts";

/**
 * How often the host of a ledger in use is checked. A poll raises no error on a server that has become read-only, and a
 * statement raises none on one that has stopped answering.
 */
export const HOST_CHECK_MS = 10_000;

/** How long the check of one host may take, unless the URL has a `connect_timeout`. The host then counts as down. */
const checkMsMax = 10_000;

/**
 * Opens a pool on the first suitable host of a URL. If the URL lists several and asks for the primary, the database
 * follows a promotion. Any other URL keeps its host, because the next one may be a standby.
 */
export async function chooseHost(url: string, openPool: OpenPool): Promise<Database> {
  const plan = planConnection(url, process.env);
  if (plan.hosts.length === 1 || !["read-write", "primary"].includes(plan.sessionType))
    return connectAsPsql(url, openPool);
  const first = await connectAsPsql(url, (Client) => openHost(Client, openPool));
  // Without the history of this host, no other can be shown to succeed it.
  return first.history === undefined ? first.database : followPrimary(first, plan, openPool);
}

function followPrimary(first: Host, plan: ConnectionPlan, openPool: OpenPool): Database {
  let current = first;
  let checking: Promise<void> | undefined;
  let running = 0;
  let wasUsed = false;
  const closing = new AbortController();
  const timeoutMs = plan.hosts[0]?.[0]?.connectionTimeoutMillis || checkMsMax;
  const open = (Client: ClientClass) =>
    openHost(Client, openPool, { timeoutMs, signal: closing.signal });
  const check = () => {
    checking ??= findPrimary(current, plan, open).then((next) => {
      // The calls on the former host might never be answered, so they fail now.
      if (next.database !== current.database) current.disconnect();
      current = next;
      checking = undefined;
    });
    return checking;
  };
  const timer = setInterval(() => {
    if (wasUsed || running > 0) void check();
    wasUsed = false;
  }, HOST_CHECK_MS).unref();
  const transaction: Database["transaction"] = async (mode, work, hints) => {
    const { database } = current;
    running += 1;
    try {
      return await database.transaction(mode, work, hints);
    } catch (error) {
      const isReadOnly = getSqlState(error) === SQL_STATE.readOnly;
      if ((isReadOnly || error instanceof ConnectionError) && database === current.database)
        await check();
      if (!isReadOnly) throw error;
      const message = "the server is read-only. Try again when a standby has been promoted";
      throw new ReplicationError(message, { cause: error });
    } finally {
      running -= 1;
      wasUsed = true;
    }
  };
  const { queue, close } = createClosableQueue({
    close: async () => {
      clearInterval(timer);
      closing.abort();
      await checking;
      await current.close();
    },
  });
  return {
    ...first.database,
    transaction: (mode, work, hints) => queue(() => transaction(mode, work, hints)),
    close,
  };
}

/** Returns the current host if it is still the primary, or if no other one is its successor. */
async function findPrimary(
  current: Host,
  plan: ConnectionPlan,
  open: (Client: ClientClass) => Promise<Host>,
): Promise<Host> {
  const again = await open(current.Client).catch(() => undefined);
  if (again !== undefined) {
    await again.close();
    // The host may have been promoted again. `pg_upgrade` gives it another cluster and the first timeline.
    return { ...current, history: again.history ?? current.history };
  }
  const { host, port } = current.database.address ?? {};
  for (const configs of plan.hosts) {
    if (configs.some((config) => config.host === host && config.port === port)) continue;
    const other = await connectToHost(plan, configs, open).catch(() => undefined);
    if (other !== undefined && isSuccessor(other.history, current.history)) return other;
    await other?.close();
  }
  return current;
}
