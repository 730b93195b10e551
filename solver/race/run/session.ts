import type { EventEmitter } from "node:events";
import pg from "pg";

/** A column of an answer, with its source table and column number, or 0 if it has none. */
type AnswerColumn = {
  readonly name: string;
  readonly table: number;
  readonly number: number;
};

/** A successful answer, with values in the server's text format. */
export type Answered = {
  readonly done: string;
  readonly columns: readonly AnswerColumn[] | undefined;
  readonly rows: readonly (readonly (string | null)[])[];
};

/** An error from the server; `refused` is its SQLSTATE. */
type Refused = {
  readonly refused: string;
  readonly constraint: string | undefined;
  readonly message: string;
};

export type SessionAnswer = Answered | Refused;

/** The driver's result or error, for the code that sent the statement. */
export type Delivery =
  | { readonly ok: true; readonly result: unknown }
  | { readonly ok: false; readonly error: unknown };

/** The state of a session's transaction. */
export type SessionState = "none" | "open" | "failed";

/** States by the status letter of the protocol's ReadyForQuery message. */
const states: Readonly<Record<string, SessionState>> = { I: "none", T: "open", E: "failed" };

/** A connection that reports when its statement waits for a lock. */
export type Session = {
  /** The id of its server process. */
  readonly process: number;
  /** Queues a statement, and resolves when the server is ready for the next one. */
  readonly send: (query: pg.QueryConfig) => Promise<readonly [SessionAnswer, Delivery]>;
  readonly state: () => SessionState;
  /** Called with the name of the lock that the statement waits for, after the server's deadlock check. */
  onWait: (lock: string) => void;
  /** Called with each notice above the level LOG, which an application does not receive by default. */
  onNotice: (notice: unknown) => void;
  readonly close: () => Promise<void>;
};

/** Where a server is, and the database in it. */
export type DatabaseAddress = { readonly host: string; readonly database: string };

/** Settings that make a session report lock waits, and answer alike on every machine. */
const sessionSettings = [
  "log_lock_waits=on",
  "deadlock_timeout=1ms",
  "client_min_messages=log",
  "lc_messages=C",
  "timezone=UTC",
  "jit=off",
  "max_parallel_workers_per_gather=0",
];

/** Type parsers that leave every value in the server's text format. */
export const asText = { getTypeParser: () => (text: string) => text };

/** Connects as the superuser, as the settings require. */
export async function connect({ host, database }: DatabaseAddress): Promise<pg.Client> {
  const client = new pg.Client({
    host,
    database,
    user: "postgres",
    application_name: "yichus race",
    options: sessionSettings.map((setting) => `-c ${setting}`).join(" "),
  });
  // A broken connection also fails its current statement, which reports the error.
  client.on("error", () => undefined);
  await client.connect();
  return client;
}

/** Databases that this process has made, to name the next one. */
let made = 0;

/** Runs `work` in a new, empty database, and drops that database afterwards. */
export async function inDatabase<Result>(
  host: string,
  work: (place: DatabaseAddress) => Promise<Result>,
): Promise<Result> {
  made += 1;
  const database = `yichus_race_${made}`;
  const admin = await connect({ host, database: "postgres" });
  try {
    // From version 15 on, the default strategy logs every block and takes twice the time.
    const { rows } = await admin.query<{ server_version_num: string }>("show server_version_num");
    const strategy = Number(rows[0]?.server_version_num) >= 150_000 ? "strategy file_copy" : "";
    await admin.query(`create database ${database} template template0 ${strategy}`);
    try {
      return await work({ host, database });
    } finally {
      await admin.query(`drop database ${database} with (force)`);
    }
  } finally {
    await admin.end();
  }
}

/** Opens a session for the code of a race. */
export async function openSession(place: DatabaseAddress): Promise<Session> {
  const client = await connect(place);
  const wire = wireOf(client);
  const { rows } = await client.query<{ pid: number }>("select pg_backend_pid() as pid");
  let state: SessionState = "none";
  let seen = {
    done: "",
    columns: undefined as Answered["columns"],
    rows: [] as (string | null)[][],
  };
  wire.on("rowDescription", ({ fields }: RowDescription) => {
    const columns = fields.map(({ name, tableID, columnID }) => {
      return { name, table: tableID, number: columnID };
    });
    seen = { done: "", columns, rows: [] };
  });
  wire.on("dataRow", ({ fields }: { readonly fields: (string | null)[] }) => {
    seen.rows.push([...fields]);
  });
  wire.on("commandComplete", ({ text }: { readonly text: string }) => {
    // Of several statements in one text, the last answer counts.
    seen =
      seen.done === "" ? { ...seen, done: text } : { done: text, columns: undefined, rows: [] };
  });
  wire.on("readyForQuery", ({ status }: { readonly status: string }) => {
    state = states[status] ?? "failed";
  });
  const sendNow = async (query: pg.QueryConfig): Promise<readonly [SessionAnswer, Delivery]> => {
    seen = { done: "", columns: undefined, rows: [] };
    // The server sends an error before it releases the locks, and ReadyForQuery after.
    const ready = new Promise((resolve) => wire.once("readyForQuery", resolve));
    const delivery = await client.query(query).then(
      (result): Delivery => ({ ok: true, result }),
      (error: unknown): Delivery => ({ ok: false, error }),
    );
    if (delivery.ok || isFromServer(delivery.error)) await ready;
    return [delivery.ok ? seen : refusal(delivery.error), delivery];
  };
  let last: Promise<unknown> = Promise.resolve();
  const session: Session = {
    process: Number(rows[0]?.pid),
    send: (query) => {
      const sent = last.then(() => sendNow(query));
      last = sent.catch(() => undefined);
      return sent;
    },
    state: () => state,
    onWait: () => undefined,
    onNotice: () => undefined,
    close: () => client.end(),
  };
  client.on("notice", ({ routine, message = "" }) => {
    const lock = routine === "ProcSleep" && / still waiting for (.*) after /.exec(message)?.[1];
    if (lock) session.onWait(lock);
  });
  client.on("notice", (notice) => {
    if (notice.severity !== "LOG") session.onNotice(notice);
  });
  return session;
}

type RowDescription = {
  readonly fields: readonly {
    readonly name: string;
    readonly tableID: number;
    readonly columnID: number;
  }[];
};

export type ServerError = {
  readonly code: string;
  readonly severity: string;
  readonly constraint?: string;
  /** The offset in the statement, from 1. */
  readonly position?: string;
  readonly message: string;
};

/** Recognizes a server error by its fields, since an application may use another copy of the driver. */
export function isFromServer(error: unknown): error is ServerError {
  return error instanceof Error && "severity" in error && "code" in error;
}

/** Returns the line, from 1, of an error's position in a text. */
export function lineOf(text: string, position: string): number {
  return text.slice(0, Number(position) - 1).split("\n").length;
}

function refusal(error: unknown): Refused {
  // The driver rejected the statement before sending it.
  if (!isFromServer(error)) return { refused: "XX000", constraint: undefined, message: `${error}` };
  const { code, constraint, message } = error;
  return { refused: code, constraint, message };
}

/** Returns the driver's internal connection, which emits each protocol message. */
function wireOf(client: pg.Client): EventEmitter {
  const wire: unknown = Reflect.get(client, "connection");
  if (typeof wire === "object" && wire !== null && "on" in wire) return wire as EventEmitter;
  throw new Error("pg has no connection to listen to");
}
