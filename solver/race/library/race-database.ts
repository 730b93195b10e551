import { RaceProblem } from "../problem.ts";
import { endOrder, pauseLinks, resumeLinks } from "../proxy/between-orders.ts";
import type { Link } from "../proxy/link.ts";
import { type Port, urlOf } from "../proxy/listen.ts";
import { makeSwitchboard, openPort, type Switchboard } from "../proxy/switchboard.ts";
import { createKeptDatabase, inKeptDatabase } from "../run/database.ts";
import type { RaceDatabase } from "./types.ts";

/** What is behind a `RaceDatabase`. */
export type Proxy = {
  readonly board: Switchboard;
  readonly urlFor: RaceDatabase["urlFor"];
};

const proxies = new WeakMap<RaceDatabase, Proxy>();

/** The first oid of a type that initdb did not create. */
const firstUserOid = 16384;

/** Creates a database that lasts as long as the server, with a proxy in front of it. */
export async function openRaceDatabase(folder: string): Promise<RaceDatabase> {
  const place = await createKeptDatabase(folder);
  const board = makeSwitchboard(place);
  const ports = new Map<string, Promise<Port>>();
  const urlFor = async (call: string) => {
    const port = ports.get(call) ?? openPort(board, call);
    ports.set(call, port);
    return urlOf(await port, place.database);
  };
  const database = { url: urlOf(await openPort(board), place.database), urlFor };
  proxies.set(database, { board, urlFor });
  return database;
}

/** Runs `work` with the database emptied before and after. The application's connections stay open. */
export function inRaceDatabase<Result>(
  database: RaceDatabase,
  work: (proxy: Proxy) => Promise<Result>,
): Promise<Result> {
  const proxy = proxies.get(database);
  if (proxy === undefined)
    throw new RaceProblem("The option database must be a value that raceDatabase() returned.");
  const { board } = proxy;
  return inKeptDatabase(board.place, async () => {
    try {
      return await work(proxy);
    } finally {
      await endOrder(board, 0);
      await pauseLinks(board);
      await Promise.all([...board.links].filter(isSpent).map((link) => link.drop()));
    }
  }).finally(() => resumeLinks(board));
}

/** An open transaction would block the cleanup, and a prepared statement cannot outlive the types that it uses. */
function isSpent({ channel: { transaction, names } }: Link): boolean {
  const hasOwnTypes = [...names.statements].some(
    ([name, { parameters, types }]) =>
      name !== "" && [...parameters, ...types].some((oid) => oid >= firstUserOid),
  );
  return transaction.isUsed || hasOwnTypes;
}
