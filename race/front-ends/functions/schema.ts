import { setTimeout as sleep } from "node:timers/promises";
import type pg from "pg";
import { RaceProblem } from "../../common/problem.ts";
import { loadSetup } from "../../database/load-setup.ts";
import { type DatabaseAddress, getClientConfig } from "../../database/session.ts";
import { isStatement, readScript } from "../../sql/script.ts";
import type { PgDriver } from "./pool.ts";
import type { RaceOptions } from "./types.ts";

/** How long a schema function may keep a client after it has returned. `expectNoRace` then throws. */
const releaseSecondsMax = 10;

/** Creates the tables and rows of a race, from SQL or with the application's migrations. */
export async function loadSchema(
  address: DatabaseAddress,
  schema: RaceOptions["schema"],
  driver: PgDriver,
  releaseSeconds = releaseSecondsMax,
): Promise<void> {
  if (typeof schema === "function") return withPool(address, schema, driver, releaseSeconds);
  const { items, problems } = readScript(schema);
  const [problem] = problems;
  if (problem !== undefined) throw createSchemaError(schema, problem);
  await loadSetup(address, items.filter(isStatement)).catch((error: unknown) => {
    throw error instanceof RaceProblem ? createSchemaError(schema, error) : error;
  });
}

function createSchemaError(
  schema: string,
  { line = 1, message }: Pick<RaceProblem, "line" | "message">,
): RaceProblem {
  const text = schema.split("\n")[line - 1]?.trim();
  return new RaceProblem(`Schema setup failed on line ${line}, "${text}": ${message}`);
}

/** Runs the migrations on an ordinary pool, outside the race. */
async function withPool(
  address: DatabaseAddress,
  work: (pool: pg.Pool) => unknown,
  driver: PgDriver,
  releaseSeconds: number,
): Promise<void> {
  const options = getClientConfig(address);
  // A library that passes the pool to `new Pool()` as options must also reach this server, and not the one in PGHOST.
  class Client extends driver.Client {
    constructor() {
      super(options);
    }
  }
  const pool = new driver.Pool({ ...options, Client });
  const checkedOut = new Set<pg.PoolClient>();
  pool.on("acquire", (client) => checkedOut.add(client));
  pool.on("release", (_, client) => checkedOut.delete(client));
  try {
    await work(pool);
    if (pool.ending) return;
    const timeout = sleep(releaseSeconds * 1000, "timed out", { ref: false });
    if ((await Promise.race([pool.end(), timeout])) !== "timed out") return;
    throw new RaceProblem(
      `The schema function has returned, but has not released its client after ${releaseSeconds} s. Call client.release() before it returns.`,
    );
  } catch (error) {
    // A pool ends only when every client is released, which a failed migration may never do.
    if (!pool.ending) void pool.end();
    await Promise.all([...checkedOut].map((client) => client.end()));
    throw error;
  }
}
