import { rmSync } from "node:fs";
import type { Socket } from "node:net";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { temporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import type { Installation } from "@receipts/postgres/installations.ts";
import type { RandomBits } from "../../ledger/journal/uuidv7.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { retrying } from "../../ledger/store/retry.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import type { Stage } from "./stage.ts";

const SOCKET = ".s.PGSQL.5432";

/**
 * Cuts connections to a server, before a statement arrives or after it, so that the client cannot know its
 * outcome. COMMIT is cut like any other statement.
 */
export async function cutConnection(installation: Installation): Promise<Stage> {
  const server = await startServer(installation);
  const folder = temporaryDirectory(join(tmpdir(), "evenly-line-"));
  let random: RandomBits | undefined;
  let struck = 0;
  const line = createServer((client) => {
    const upstream = connect(join(server.directory, SOCKET));
    const cut = () => {
      client.destroy();
      upstream.destroy();
    };
    let deaf = false;
    client.on("data", (said) => {
      // Of 32 messages one does not arrive, and the answer to one does not.
      const fate = random === undefined ? -1 : Number(random(5));
      if (fate <= 1 && fate >= 0) struck += 1;
      if (fate === 0) return cut();
      deaf = fate === 1;
      upstream.write(said);
    });
    upstream.on("data", (answer) => {
      if (deaf) cut();
      else client.write(answer);
    });
    for (const end of [client, upstream] satisfies Socket[]) {
      end.on("error", cut);
      end.on("close", cut);
    }
  });
  await new Promise<void>((resolve) => line.listen(join(folder, SOCKET), resolve));
  const engine = retrying(await openPostgres(`postgresql://postgres@/postgres?host=${folder}`));
  return {
    engine,
    fault: () => {
      struck = 0;
      return {
        befall: (ledger, bits) => {
          random = bits;
          return ledger;
        },
        struck: () => struck,
        lift: async () => {
          random = undefined;
        },
      };
    },
    close: async () => {
      await engine.close();
      line.close();
      rmSync(folder, { recursive: true });
      await server.stop();
    },
  };
}
