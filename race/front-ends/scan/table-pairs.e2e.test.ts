import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, onTestFinished, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import { createOrdersScanner } from "./orders.testing.ts";

const run = await createCommandRunner();
const scan = createOrdersScanner(run);

function createSaveDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "table-pairs-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

test("a route that adds a child row is raced on the order and with the login of another test, and its finding can be saved", async () => {
  const save = createSaveDirectory();
  const { status, out } = await scan("pay add", { save });
  expect(out).toMatch(
    /\nBROKEN +POST \/orders\/:id\/pay and POST \/items: wrong data \(#1\+#2\)\n/,
  );
  expect(out).toContain("\n1 pair of different routes raced.\n");
  expect(out).toContain(
    "\nDifferent users were not raced on one row in 2 routes: POST /orders/:id/pay, POST /items.",
  );
  expect(status).toBe(1);
  const saved = readFileSync(join(save, "post-orders-id-pay-and-post-items.json"), "utf8");
  const { A, B } = JSON.parse(saved).calls;
  expect([B.body, B.headers.authorization]).toEqual([
    '{"cents":10,"orderId":9}',
    A.headers.authorization,
  ]);
  expect((await run(saved.replace(/"directory": .*/, ""), { noSandbox: true })).status).toBe(1);
});

test("if the first order has no item, a route on an item is raced from its own state", async () => {
  const { out } = await scan("pay remove");
  expect(out).toMatch(/^BROKEN +#2 DELETE \/items\/1 and #1 POST \/orders\/10\/pay,/m);
});

test("two routes that work in no common state are counted as not raced", async () => {
  const { status, out } = await scan("pay refund", { format: "json" });
  const { counts, races, notes } = scanSchema.parse(JSON.parse(out));
  expect(counts).toMatchObject({ routePairs: 0, unracedRoutePairs: 1 });
  expect(notes.join()).toContain("POST /orders/:id/pay and POST /orders/:id/refund");
  expect([status, races.length]).toEqual([0, 2]);
});

test("a race that uses up a rate limit in memory is repeated with restarts, and so is its saved finding", async () => {
  const save = createSaveDirectory();
  // Each interleaving restarts the servers, so the rule fails in the first one.
  const rule = ["select coalesce(max(paid), 0) < 2 from orders"];
  const { out } = await scan("limited", { save, rule });
  expect(out).toMatch(/\nBROKEN +POST \/orders\/:id\/limited twice: wrong data/);
  const saved = readFileSync(join(save, "post-orders-id-limited-twice.json"), "utf8");
  expect(JSON.parse(saved).restart).toBe(true);
});

test("two users who claim one row are raced, although a key stops one user from claiming it twice", async () => {
  const { out } = await scan("claim");
  expect(out).toMatch(/^(good|bounded) +#1 .* twice.*\nBROKEN +#1 .* and #2 /m);
  expect(out).not.toContain("Different users");
  expect(out).toContain("\nNo pair of different routes was raced");
});
