import { createHash } from "node:crypto";
import { type ClientClass, connectAsPsql, isDirect } from "@receipts/postgres/connect.ts";
import pg from "pg";
import type { Client } from "../types.ts";
import { appRoles } from "./app-role.ts";
import type { Database, Session, SqlParameter, TransactionMode } from "./database.ts";
import { TRANSACTION_START } from "./database.ts";
import { asIs, exactNumeric, exactRow } from "./exact-row.ts";
import { SQL_STATE, sqlStateOf } from "./sql-state.ts";
import { within } from "./within.ts";

/**
 * The driver's own parsers give int8 and numeric as text and a date as midnight in the zone of the
 * machine. Ours, by the engine's number for the type, are those of every adapter; a type that is not
 * listed stays text.
 */
const PARSERS: ReadonlyMap<number, (text: string) => unknown> = new Map<
  number,
  (text: string) => unknown
>([
  [16, (text) => text === "t"],
  [17, (text) => Buffer.from(text.slice("\\x".length), "hex")],
  [20, BigInt],
  [21, Number],
  [23, Number],
  [1700, exactNumeric],
]);

/** How many transactions run at once at most; others wait for one to end. */
const CONNECTIONS_MAX = 20;

/**
 * Ends an idle transaction, which would hold back the outbox watermark. Set inside the transaction, because a
 * pooler refuses or forgets connection settings.
 */
const PATIENCE = "set local idle_in_transaction_session_timeout = '60s'";

/**
 * Connects to PostgreSQL 15 or newer, reading the address as psql does (`postgres://user@host/database`, or
 * with `?host=/folder` over a socket). Throws when it cannot be reached.
 */
export function openPostgres(url: string): Promise<Database> {
  return connectAsPsql(url, openAt);
}

async function openAt(Client: ClientClass): Promise<Database> {
  const pool = new pg.Pool({
    Client,
    max: CONNECTIONS_MAX,
    application_name: "evenly",
    // Sends statements without waiting for the replies to earlier ones.
    pipeline: true,
  });
  // A connection that breaks while idle is replaced; one that breaks at work fails its query.
  pool.on("error", () => undefined);
  const direct = await withClient(pool, isDirect).catch(async (error: unknown) => {
    await pool.end();
    throw error;
  });
  return onPool(pool, { isDirect: direct, roleFor: appRoles() });
}

type PoolDetails = {
  /** Whether each connection keeps one backend, so that prepared statements can be used. */
  readonly isDirect: boolean;
  readonly roleFor: ReturnType<typeof appRoles>;
};

/** Wraps a pool as a `Database`. Closing it ends the pool. */
export function onPool(pool: pg.Pool, { isDirect: direct, roleFor }: PoolDetails): Database {
  const applications: Applications = new WeakMap();
  return {
    transaction: (mode, work, hints) =>
      withClient(pool, async (client) => {
        const role = await roleFor(mode, async (sql) => (await client.query(sql)).rows);
        const hasRole =
          mode === "append" && role !== undefined && applications.get(client) === role;
        if (hints?.isOneQuery && hasRole) return work(sessionOf(client, nameOf));
        const session = direct
          ? startDirect(client, applications, { mode, role })
          : await startAnywhere(client, { mode, role });
        const result = await work(session);
        await session.started;
        const { command } = await client.query("commit");
        // COMMIT of a transaction in which a statement failed rolls back and raises nothing.
        if (command !== "COMMIT")
          throw new Error("the transaction was rolled back because a statement failed");
        session.committed();
        return result;
      }),
    close: () => pool.end(),
  };
}

/** Who acts in a transaction. */
type Actor = { readonly mode: TransactionMode; readonly role: string | undefined };

type Started = Session & {
  /** Fails when the transaction could not be started. */
  readonly started: Promise<unknown>;
  readonly committed: () => void;
};

/**
 * The application role that each connection is known to have. Empty if it had one, but a later transaction may
 * have changed it.
 */
type Applications = WeakMap<pg.PoolClient, string>;

/** Starts a transaction behind a pooler, repeating every setting since the backend may have changed. */
async function startAnywhere(client: pg.PoolClient, actor: Actor): Promise<Started> {
  const started = client.query(startOf(actor));
  await started;
  return { ...sessionOf(client), started, committed: () => undefined };
}

function startOf({ mode, role }: Actor): string {
  const start = ["begin", TRANSACTION_START[mode], PATIENCE];
  if (role !== undefined) start.push(`set local role ${role}`);
  return start.join("; ");
}

/**
 * Starts a transaction on a direct connection without waiting for the reply. The application role is set once,
 * and again after anything that may change it: another mode, a script or a rollback.
 */
function startDirect(client: pg.PoolClient, applications: Applications, actor: Actor): Started {
  const { mode, role } = actor;
  const before = applications.get(client);
  const isApplication = mode === "append" && role !== undefined;
  if (isApplication || before !== undefined) applications.set(client, "");
  const started = client.query(
    isApplication
      ? startOfApplication(role, before)
      : `${before === undefined ? "" : "reset role; "}${startOf(actor)}`,
  );
  // The first query, or else the commit, reports this failure.
  started.catch(() => undefined);
  const session = sessionOf(client, nameOf);
  let stays = isApplication;
  return {
    started,
    query: async (sql, parameters) => {
      const [, rows] = await Promise.all([started, session.query(sql, parameters)]);
      return rows;
    },
    script: async (sql) => {
      stays = false;
      await Promise.all([started, session.script(sql)]);
    },
    committed: () => {
      if (stays && role !== undefined) applications.set(client, role);
    },
  };
}

function startOfApplication(role: string, before: string | undefined): string {
  const begin = "begin isolation level read committed";
  if (before === role) return begin;
  // For queries without BEGIN: after waiting for a lock, an append has to see what its holder wrote.
  const isolation = "set default_transaction_isolation = 'read committed'";
  return `${begin}; ${isolation}; ${PATIENCE.replace("set local", "set")}; set role ${role}`;
}

/** The number of schema changes seen: so far for a pool, and at first use for a connection. */
const migrations = new WeakMap<pg.Pool | pg.PoolClient, number>();

/** Returns a connection, discarding any whose prepared statements predate a known schema change. */
async function connect(pool: pg.Pool): Promise<pg.PoolClient> {
  for (;;) {
    const client = await pool.connect();
    const now = migrations.get(pool) ?? 0;
    const then = migrations.get(client) ?? now;
    migrations.set(client, then);
    if (then === now) return client;
    client.release(true);
  }
}

async function withClient<Result>(
  pool: pg.Pool,
  work: (client: pg.PoolClient) => Promise<Result>,
): Promise<Result> {
  const client = await connect(pool);
  // An idle connection reports its end as an event, which would crash the process without a listener. The next
  // query fails the transaction instead.
  const ignore = () => undefined;
  client.on("error", ignore);
  try {
    const result = await work(client);
    client.off("error", ignore);
    client.release();
    return result;
  } catch (error) {
    // Discard a connection that cannot roll back, or whose prepared statements predate a migration.
    const isStale = sqlStateOf(error) === SQL_STATE.stalePlan;
    if (isStale) migrations.set(pool, (migrations.get(pool) ?? 0) + 1);
    const broken = await client.query("rollback").then(
      () => false,
      () => true,
    );
    client.off("error", ignore);
    client.release(broken || isStale);
    throw error;
  }
}

/** Names a prepared statement by the digest of its text, so that names cannot clash on a shared connection. */
function nameOf(sql: string): string {
  const name =
    names.get(sql) ?? `evenly_${createHash("sha256").update(sql).digest("hex")}`.slice(0, 63);
  names.set(sql, name);
  return name;
}

const names = new Map<string, string>();

const types = { getTypeParser: (type: number) => PARSERS.get(type) ?? asIs };

/** Wraps a client as a session. Without `naming`, statements are not prepared, as a pooler requires. */
function sessionOf(client: Client, naming?: (sql: string) => string): Session {
  return {
    query: async (sql: string, parameters: readonly SqlParameter[] = []) => {
      const name = parameters.length === 0 ? undefined : naming?.(sql);
      const named = name === undefined ? {} : { name };
      const values = [...parameters];
      const { rows } = await client.query({
        text: sql,
        values,
        types,
        ...named,
      });
      return rows.map(exactRow);
    },
    script: async (sql: string) => {
      await client.query({ text: sql });
    },
  };
}

/** Wraps the open transaction of a caller's connection, keeping its role. */
export function joining(client: Client): Database {
  return within({ ...sessionOf(client), isJoined: true });
}
