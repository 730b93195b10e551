import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, onTestFinished, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import type { RaceCommandOptions } from "../command-options.ts";

const run = await createCommandRunner();
const orders = `'${process.execPath}' '${join(import.meta.dirname, "fixture/orders.mjs")}'`;

const scan = (tests: string, options: Partial<RaceCommandOptions> = {}) =>
  run(undefined, {
    setup: `${orders} migrate`,
    serve: `exec ${orders} serve`,
    scan: `${orders} test ${tests}`,
    noSandbox: true,
    ...options,
  });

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

test("a request is not paired with the one that created its row, and the last lines say that no pair was raced", async () => {
  const { out } = await scan("create");
  expect(out).toContain("\nNo pair of different routes was raced");
  expect(out).not.toMatch(/skipped|(?<!users were )not raced/);
});

test("with tests of separate users, a pair precedes the repeats, and the summary names the routes without two users", async () => {
  const { out } = await scan("pay pay add");
  expect(out).toMatch(/#3 POST \/items twice.*\n.*#1 .* and #3 .*\n.*#2 .* twice/);
  expect(out).toContain(
    "\nDifferent users were not raced on one row in 2 routes: POST /orders/:id/pay, POST /items.",
  );
});

test("repeated deletes share one line and have no diagnosis, unless they fail a strict scan", async () => {
  const { out } = await scan("cancel remove");
  expect(out).toMatch(
    /\ndiffers +DELETE \/orders\/:id \(#1\), DELETE \/items\/:id \(#2\): sent twice/,
  );
  expect(out).not.toContain("twice: another response");
  expect((await scan("cancel", { strict: true })).out).toContain("twice: another response\nAt ");
});

test("a read that overlaps the delete of another test has one line and no diagnosis", async () => {
  const { status, out } = await scan("show cancel");
  expect(out).toContain("\n1 pair of different routes raced, 0 of them with two writing routes.\n");
  expect(out).toContain("DELETE /orders/:id and GET /orders/:id: another response (#2+#1)\n");
  expect([status, out.includes("At read committed")]).toEqual([0, false]);
});

test("a race that uses up a rate limit in memory is repeated with restarts, and so is its saved finding", async () => {
  const save = createSaveDirectory();
  const { out } = await scan("limited", { save });
  expect(out).toMatch(/\nBROKEN +POST \/orders\/:id\/limited twice: wrong data/);
  const saved = readFileSync(join(save, "post-orders-id-limited-twice.json"), "utf8");
  expect(JSON.parse(saved).restart).toBe(true);
});

test("two users who claim one row are raced, although a key stops one user from claiming it twice", async () => {
  const { out } = await scan("claim");
  expect(out).toMatch(/^(good|bounded) +#1 .* twice.*\nBROKEN +#1 .* and #2 /m);
  expect(out).not.toContain("Different users");
});
