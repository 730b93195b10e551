import type { PGliteOptions } from "@electric-sql/pglite";
import { PGlite, types } from "@electric-sql/pglite";
import { appRoles } from "./app-role.ts";
import type { Database, Session, SqlParameter } from "./database.ts";
import { TRANSACTION_START } from "./database.ts";
import { emptyCluster } from "./empty-cluster.ts";
import { asIs, exactNumeric, exactRow } from "./exact-row.ts";
import { type Statements, statementsOn } from "./pglite-statements.ts";
import { SQL_STATE, sqlStateOf } from "./sql-state.ts";

/**
 * The engine's own parsers give a bigint column as number or BigInt by its size, and dates in the
 * zone of the machine. Ours are exact: int8 is a BigInt, and so is a whole numeric, such as the sum
 * of int8; times, dates and JSON stay the text that the engine wrote.
 */
const parsers = {
  [types.INT8]: BigInt,
  [types.NUMERIC]: exactNumeric,
  [types.DATE]: asIs,
  [types.TIMESTAMP]: asIs,
  [types.TIMESTAMPTZ]: asIs,
  [types.JSON]: asIs,
  [types.JSONB]: asIs,
};

/** PGlite's files, for a page, where it cannot locate them itself. */
export type EngineFiles = {
  /** `pglite.wasm` of the package, compiled. */
  readonly engine: WebAssembly.Module;
  /** `pglite.data` of the package. */
  readonly bundle: Blob;
  /** A cluster as `initdb` makes one, as a tar: starting from it takes a fraction of the time. */
  readonly image: Blob;
};

/**
 * Opens PostgreSQL inside this process. A string names persistent storage: a folder under Node, or
 * `idb://name` in a browser. Otherwise the data is in memory. Transactions share one connection and run one at
 * a time.
 */
export async function openPglite(from?: string | EngineFiles): Promise<Database> {
  return databaseOn(await startPglite(from));
}

/** Starts the bare engine, for callers that issue BEGIN and COMMIT themselves. */
export async function startPglite(from?: string | EngineFiles): Promise<PGlite> {
  const place = typeof from === "object" ? startFrom(from) : await placeOf(from);
  return PGlite.create({ ...place, parsers });
}

export function databaseOn(engine: PGlite): Database {
  const roleFor = appRoles();
  const statements = statementsOn(engine);
  const once: Database["transaction"] = (mode, work) =>
    engine.transaction(async (transaction) => {
      await transaction.exec(TRANSACTION_START[mode]);
      const ask = async (sql: string) =>
        (await transaction.query<Record<string, unknown>>(sql)).rows;
      const role = await roleFor(mode, ask);
      if (role !== undefined) await transaction.exec(`set local role ${role}`);
      if (mode !== "owner") return work(sessionOf(transaction, statements));
      await statements.forget();
      return work(sessionOf(transaction));
    });
  return {
    transaction: (mode, work) =>
      once(mode, work).catch((error: unknown) => {
        // A reader's own SQL may have dropped the prepared statements, which the second run makes anew.
        if (sqlStateOf(error) === SQL_STATE.noSuchStatement) return once(mode, work);
        throw error;
      }),
    close: () => engine.close(),
  };
}

/**
 * PGlite zeroes its shared memory at every start, which at the default of 128 MB costs a short command more than
 * its queries. The operating system caches a directory's files anyway.
 */
const sharedBuffers = "shared_buffers=16MB";

/** Returns the storage options. Only a database in memory starts from the prebuilt cluster. */
async function placeOf(dataDir: string | undefined) {
  if (dataDir !== undefined) {
    return { dataDir, startParams: [...PGlite.defaultStartParams, "-c", sharedBuffers] };
  }
  return emptyCluster === undefined ? {} : { loadDataDir: await emptyCluster() };
}

/** An empty WebAssembly module replaces initdb, which would otherwise be fetched and never called. */
const nothing = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

function startFrom({ engine, bundle, image }: EngineFiles): PGliteOptions {
  return {
    pgliteWasmModule: engine,
    initdbWasmModule: new WebAssembly.Module(nothing),
    fsBundle: bundle,
    loadDataDir: image,
  };
}

type Transaction = Parameters<Parameters<PGlite["transaction"]>[0]>[0];

/** Wraps a transaction as a session. With `statements`, those that have parameters are prepared, as on a server. */
function sessionOf(transaction: Transaction, statements?: Statements): Session {
  return {
    query: async (sql: string, parameters: readonly SqlParameter[] = []) => {
      // The engine itself refuses a query of a transaction that is over.
      const rows =
        statements === undefined || parameters.length === 0 || transaction.closed
          ? (await transaction.query<Record<string, unknown>>(sql, [...parameters])).rows
          : await statements.run(sql, parameters);
      return rows.map(exactRow);
    },
    script: async (sql: string) => {
      await transaction.exec(sql);
    },
  };
}
