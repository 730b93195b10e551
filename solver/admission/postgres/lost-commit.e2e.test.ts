import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { expect, onTestFinished, test } from "vitest";
import { useTestServer } from "./database.testing.ts";

const { server, createDatabase } = await useTestServer();

const rent = "rent-for-may,ann,bo,150";
const lost = "The connection was lost during the commit. A retry found";
const foundRent = `${lost} 1 operation applied, by that commit or another run`;

test.for([
  {
    loss: "reply",
    other: "gift,ann,cy,80",
    summary: `Already applied: rent-for-may\n${foundRent}.`,
    balances: { ann: "50", bo: "210", cy: "40" },
  },
  {
    loss: "reply",
    // This one fits only after the rent has arrived.
    other: "gift,bo,cy,100",
    summary: `Already applied: rent-for-may\n${foundRent}, and committed 1 operation to "accounts".`,
    balances: { ann: "50", bo: "110", cy: "140" },
  },
  {
    loss: "request",
    other: "gift,ann,cy,80",
    summary: `${lost} that it had not taken effect, and committed 1 operation to "accounts".`,
    balances: { ann: "50", bo: "210", cy: "40" },
  },
] as const)(
  "admit reports the applied operations if its commit's $loss is lost, in a batch with $other",
  async ({ loss, other, summary, balances }) => {
    const db = await createDatabase();
    const database = await startLossyProxy(db.role, loss);
    const { exitCode, stdout } = await db.admit(createBatch(rent, other), { database });
    expect(exitCode).toBe(0);
    expect(stdout.replace(`"${db.role}".`, "").split("\n\n").at(-1)).toBe(`${summary}\n`);
    expect(await db.readBalances()).toEqual(balances);
  },
);

test("after a lost reply, the JSON describes the retry, and standard error reports the loss", async () => {
  const db = await createDatabase();
  const database = await startLossyProxy(db.role, "reply");
  const { stdout, stderr } = await db.admit(createBatch(rent), { database, format: "json" });
  expect(decodeAdmission(stdout)).toMatchObject({
    admitted: [],
    database: { committed: false, alreadyApplied: ["rent-for-may"] },
  });
  expect(stderr).toContain(foundRent);
});

function createBatch(...rows: readonly string[]) {
  return { "batch.csv": ["id,source,target,amount", ...rows, ""].join("\n") };
}

/** Starts a proxy that drops the connection at the first commit of the rent, and returns its URL. */
async function startLossyProxy(role: string, loss: "request" | "reply"): Promise<string> {
  let state: "waiting" | "writing" | "committing" | "dropped" = "waiting";
  const proxy = createServer((client) => {
    const backend = connect(join(server.directory, ".s.PGSQL.5432"));
    const disconnect = (): void => {
      client.destroy();
      backend.destroy();
    };
    const drop = (): void => {
      state = "dropped";
      disconnect();
    };
    for (const socket of [client, backend]) socket.on("error", disconnect).on("close", disconnect);
    client.on("data", (bytes: Buffer) => {
      if (state === "waiting" && bytes.includes("rent-for-may")) state = "writing";
      if (state === "writing" && bytes.includes("commit\0")) state = "committing";
      if (state === "committing" && loss === "request") drop();
      else backend.write(bytes);
    });
    backend.on("data", (bytes: Buffer) => (state === "committing" ? drop() : client.write(bytes)));
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  return `postgres://${role}@127.0.0.1:${(proxy.address() as AddressInfo).port}/postgres`;
}
