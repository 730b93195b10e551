import { connectAsPsql } from "@receipts/postgres/connect.ts";
import type { ScheduleConnection } from "./execute-schedule.ts";

/** Returns a function that opens a new connection. Values are returned as text. */
export function createConnector(url: string): () => Promise<ScheduleConnection> {
  return async () => {
    const client = await connectAsPsql(url, (Client) =>
      new Client({
        application_name: "evenly",
        types: { getTypeParser: () => (text: string) => text },
      }).connect(),
    );
    const run: ScheduleConnection["run"] = async (sql) => {
      const { rows } = await client.query<unknown[]>({ text: sql, rowMode: "array" });
      const value = rows[0]?.[0];
      return typeof value === "string" ? value : undefined;
    };
    return {
      pid: Number(await run("select pg_backend_pid()")),
      run,
      close: () => client.end(),
    };
  };
}
