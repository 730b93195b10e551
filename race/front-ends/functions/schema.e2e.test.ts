import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { startServer } from "../../database/start-server.ts";
import { loadSchema } from "./schema.ts";

test("loadSchema stops waiting for a migration that never releases its client, and closes that client", async () => {
  const { directory, stop } = await startServer();
  onTestFinished(stop);
  let client: pg.PoolClient | undefined;
  const migrate = async (pool: pg.Pool) => {
    client = await pool.connect();
  };
  await expect(
    loadSchema({ host: directory, database: "postgres" }, migrate, pg, 0.01),
  ).rejects.toThrow("has not released its client after 0.01 s");
  await expect(client?.query("select")).rejects.toThrow("Client was closed");
});
