import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { RaceProblem } from "../../../../common/problem.ts";
import type { DatabaseAddress } from "../../../../database/session.ts";
import { copyDatabase, withAdminClient } from "../../../../database/temporary-database.ts";
import { getDatabaseEnv } from "../../../applications/environment.ts";
import { listenDirectly } from "../../../proxy/listen.ts";

type TestDatabase = { readonly env: NodeJS.ProcessEnv; readonly drop: () => Promise<unknown> };

/** Creates the tests' own database on the temporary server, as a copy of the one that the setup has filled. */
export async function createTestDatabase({
  host,
  database,
}: DatabaseAddress): Promise<TestDatabase> {
  const name = `${database}_test`;
  await withAdminClient(host, (admin) => copyDatabase(admin, database, name)).catch((error) => {
    throw new RaceProblem(
      `The database could not be copied for the tests: ${getErrorMessage(error)}. The setup must leave no connection open.`,
    );
  });
  const port = await listenDirectly(host, () => undefined);
  return {
    env: getDatabaseEnv(port, name),
    drop: () => {
      port.close();
      return withAdminClient(host, (admin) =>
        admin.query(`drop database if exists ${name} with (force)`),
      );
    },
  };
}
