import { fork } from "node:child_process";
import pg from "pg";
import { median } from "../harness/statistics.ts";

const pingCount = 200;

/** Runs `work` with a URL that reaches a local server through a proxy, which adds about 1 ms to each round trip. */
export async function withNetwork<Result>(
  socketUrl: string,
  work: (url: string) => Promise<Result>,
): Promise<Result> {
  const { host, port, user, database } = new pg.Client(socketUrl);
  // In this process, the proxy would share an event loop with the admitter.
  const proxy = fork(new URL("delay-proxy.ts", import.meta.url), [`${host}/.s.PGSQL.${port}`]);
  try {
    const proxyPort = await new Promise((resolve, reject) => {
      proxy.once("message", resolve).once("error", reject);
      proxy.once("exit", (code) => reject(new Error(`the proxy exited with code ${code}`)));
    });
    return await work(`postgresql://${user}@127.0.0.1:${proxyPort}/${database}?sslmode=disable`);
  } finally {
    proxy.kill();
  }
}

/** Returns the median time of `select 1` on an open connection, in milliseconds. */
export async function measureRoundTrip(url: string): Promise<number> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    const times: number[] = [];
    for (let ping = 0; ping < pingCount; ping += 1) {
      const start = performance.now();
      await client.query("select 1");
      times.push(performance.now() - start);
    }
    return median(times);
  } finally {
    await client.end();
  }
}
