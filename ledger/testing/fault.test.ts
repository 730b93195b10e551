import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Database } from "../store/database.ts";
import { withInjectedFailures } from "./fault.ts";

test("statements that are started together keep their order while a fault delays the first", async () => {
  const sent: string[] = [];
  const script = async (sql: string) => {
    sent.push(sql);
  };
  const database: Database = {
    transaction: (_, work) => work({ script, query: async () => [] }),
    close: async () => undefined,
  };
  const faulty = withInjectedFailures(database, () => 0n, {
    duringTransaction: () => setImmediate().then(() => script("fault")),
    afterCommit: async () => undefined,
  });
  await faulty.transaction("append", (session) =>
    Promise.all([session.script("first"), session.script("second")]),
  );
  expect(sent).toEqual(["fault", "first", "second"]);
});
