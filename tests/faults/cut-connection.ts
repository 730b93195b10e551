import { rmSync } from "node:fs";
import type { Socket } from "node:net";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import type { Installation } from "@receipts/postgres/installations.ts";
import type { RandomBits } from "../../ledger/journal/uuidv7.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { withRetries } from "../../ledger/store/retry.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import type { FaultEnvironment } from "./fault-environment.ts";

const SOCKET = ".s.PGSQL.5432";

/**
 * Starts a server behind a proxy that cuts connections, either before a statement reaches the server or before its
 * response returns, so that the client cannot know the outcome. This applies to COMMIT as to any other statement.
 */
export async function openConnectionFault(installation: Installation): Promise<FaultEnvironment> {
  const server = await startServer(installation);
  const socketDirectory = createTemporaryDirectory(join(tmpdir(), "evenly-line-"));
  let random: RandomBits | undefined;
  let injectedCount = 0;
  const proxy = createServer((client) => {
    const upstream = connect(join(server.directory, SOCKET));
    const cut = () => {
      client.destroy();
      upstream.destroy();
    };
    let dropsResponse = false;
    client.on("data", (request) => {
      // On average, one request in 32 is dropped, and another one in 32 loses its response.
      const roll = random === undefined ? -1 : Number(random(5));
      if (roll <= 1 && roll >= 0) injectedCount += 1;
      if (roll === 0) return cut();
      dropsResponse = roll === 1;
      upstream.write(request);
    });
    upstream.on("data", (response) => {
      if (dropsResponse) cut();
      else client.write(response);
    });
    for (const socket of [client, upstream] satisfies Socket[]) {
      socket.on("error", cut);
      socket.on("close", cut);
    }
  });
  await new Promise<void>((resolve) => proxy.listen(join(socketDirectory, SOCKET), resolve));
  const database = withRetries(
    await openPostgres(`postgresql://postgres@/postgres?host=${socketDirectory}`),
  );
  return {
    database,
    createFault: () => {
      injectedCount = 0;
      return {
        inject: (ledger, bits) => {
          random = bits;
          return ledger;
        },
        injectedCount: () => injectedCount,
        lift: async () => {
          random = undefined;
        },
      };
    },
    close: async () => {
      await database.close();
      proxy.close();
      rmSync(socketDirectory, { recursive: true });
      await server.stop();
    },
  };
}
