import { expect, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import { createOrdersScanner } from "./orders.testing.ts";

const scan = createOrdersScanner(await createCommandRunner());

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
