import { beforeAll, expect, test } from "vitest";
import { installSuite, nodeSuite, scan, testExpressScans, testFastifyScans } from "./node-scan.ts";

beforeAll(() => installSuite(nodeSuite));

testExpressScans(nodeSuite, ["node --test"]);
testFastifyScans(nodeSuite, ["Jest"]);

test("without the option, a scan of in-process tests names the adapter that fits", () => {
  const { status, stderr } = scan(nodeSuite, "app.cjs", "likes.spec.cjs");
  expect([status, stderr]).toEqual([2, expect.stringContaining("pass --adapter node.")]);
});
