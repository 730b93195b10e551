import { connect } from "../database/session.ts";
import { useServer } from "../database/use-server.ts";
import type { RaceCommandContext, RaceCommandOptions } from "./command-options.ts";

/**
 * Returns a context that prints a line such as `PostgreSQL 18` to a terminal when its first server has started. The line
 * thus precedes the report, and also an error about syntax that this version lacks.
 */
export function withServerHeader(
  context: RaceCommandContext,
  { format }: RaceCommandOptions,
): RaceCommandContext {
  if (!context.isTerminal || format !== "text") return context;
  const { out, withServer = useServer } = context;
  let isPrinted = false;
  return {
    ...context,
    withServer: (work, parent) =>
      withServer(async (directory) => {
        if (!isPrinted) out(`PostgreSQL ${await readMajorVersion(directory)}\n`);
        isPrinted = true;
        return work(directory);
      }, parent),
  };
}

async function readMajorVersion(directory: string): Promise<number | undefined> {
  const client = await connect({ host: directory, database: "postgres" });
  try {
    const { rows } = await client.query<{ major: number }>(
      "select current_setting('server_version_num')::int / 10000 as major",
    );
    return rows[0]?.major;
  } finally {
    await client.end();
  }
}
