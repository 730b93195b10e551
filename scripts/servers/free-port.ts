import { once } from "node:events";
import { createServer } from "node:net";

/** Returns a local TCP port that is unused now, for a server that cannot choose its own. */
export async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  await once(server.close(), "close");
  if (address === null || typeof address === "string") throw new Error("no port is free");
  return address.port;
}
