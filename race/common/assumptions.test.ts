import { expect, test } from "vitest";
import {
  AssumptionError,
  type FailedAssumptions,
  retryWithoutFailedAssumptions,
} from "./assumptions.ts";

const failForTable = (subject: number) => new AssumptionError("rowOrderUnread", { subject });

/** Runs a pass whose attempts throw the given errors in turn, and then return the failed assumptions. */
function runPass(...errors: AssumptionError[]) {
  const failed: FailedAssumptions = new Set();
  return retryWithoutFailedAssumptions("pass", failed, async () => {
    if (errors.length > 0) throw errors.shift();
    return [...failed];
  });
}

test("a pass starts again after each failed assumption, and records it with its subject", async () => {
  const failed = await runPass(new AssumptionError("idsUnread"), failForTable(1), failForTable(2));
  expect(failed).toEqual(["idsUnread", "rowOrderUnread 1", "rowOrderUnread 2"]);
});

test.each([
  ["fails twice", failForTable(1), "rowOrderUnread 1"],
  ["belongs to the whole race", new AssumptionError("clientsSeparate"), "clientsSeparate"],
])("a pass does not start again for an assumption that %s", async (_, error, entry) => {
  await expect(runPass(failForTable(1), error)).rejects.toThrow(
    `the assumption ${entry} has failed`,
  );
});
