import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { watchMs as defaultWatchMs } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import { firstUserOid } from "../../database/object-ids.ts";
import type { DatabaseAddress } from "../../database/session.ts";
import {
  createPersistentDatabase,
  dropSchemas,
  withPersistentDatabase,
} from "../../database/temporary-database.ts";
import { endInterleaving, pauseLinks, resumeLinks } from "../proxy/between-interleavings.ts";
import { openPort } from "../proxy/link.ts";
import { type ProxyPort, toConnectionUrl } from "../proxy/listen.ts";
import { createProxyState, type ProxyLink, type ProxyState } from "../proxy/proxy-state.ts";
import type { RaceDatabase } from "./types.ts";

/** The proxy behind a `RaceDatabase`. */
export type DatabaseProxy = {
  readonly proxy: ProxyState;
  /** How long to watch the idle clients for background queries, in milliseconds. Tests use a shorter time. */
  readonly watchMs: number;
};

const proxies = new WeakMap<RaceDatabase, DatabaseProxy>();

/** Creates a database that lasts as long as the server, with a proxy in front of it. */
export async function openRaceDatabase(
  directory: string,
  watchMs: number = defaultWatchMs.library,
): Promise<RaceDatabase> {
  const address = await createPersistentDatabase(directory);
  const proxy = createProxyState(address);
  const ports = new Map<string, Promise<ProxyPort>>();
  const urlFor = async (call: string) => {
    const port = ports.get(call) ?? openPort(proxy, call);
    ports.set(call, port);
    return toConnectionUrl(await port, address.database);
  };
  const database = { url: toConnectionUrl(await openPort(proxy), address.database), urlFor };
  proxies.set(database, { proxy, watchMs });
  return database;
}

/**
 * Loads a schema and runs `work`. The database is emptied before and after that, apart from the extensions that a client
 * has created outside a race. The application's connections stay open.
 */
export function withRaceDatabase<Result>(
  database: RaceDatabase,
  load: (address: DatabaseAddress) => Promise<void>,
  work: (databaseProxy: DatabaseProxy) => Promise<Result>,
): Promise<Result> {
  const databaseProxy = proxies.get(database);
  if (databaseProxy === undefined)
    throw new RaceProblem("The option database must be a value that raceDatabase() returned.");
  const { proxy } = databaseProxy;
  const { address } = proxy;
  const releaseLinks = async () => {
    await endInterleaving(proxy, 0);
    await pauseLinks(proxy);
    await Promise.all([...proxy.links].filter(mustDisconnect).map((link) => link.drop()));
  };
  return withPersistentDatabase(address, async (hasExtensions) => {
    try {
      await load(address).catch(async (error: unknown) => {
        // The schema may create a kept extension itself. A migration tool may hide that cause, so any failure is retried.
        if (!hasExtensions) throw error;
        await releaseLinks();
        await dropSchemas(address);
        await resumeLinks(proxy);
        await load(address).catch((retryError: unknown) => {
          // A schema that relies on a kept extension now fails for the lack of it, which would hide its own error.
          throw getErrorMessage(error).includes("already exists") ? retryError : error;
        });
      });
      return await work(databaseProxy);
    } finally {
      await releaseLinks();
    }
  }).finally(() => resumeLinks(proxy));
}

/**
 * Returns whether a connection must be closed. An open transaction would block the cleanup, and a prepared statement
 * cannot outlive the types that it uses.
 */
function mustDisconnect({ channel: { transaction, prepared } }: ProxyLink): boolean {
  const usesUserDefinedTypes = [...prepared.statements].some(
    ([name, { parameters, types }]) =>
      name !== "" && [...parameters, ...types].some((oid) => oid >= firstUserOid),
  );
  return transaction.isUsed || usesUserDefinedTypes;
}
