import { cpSync } from "node:fs";
import path from "node:path";
import { beforeAll } from "vitest";
import { installSuite, nodeSuite, testExpressScans, testFastifyScans } from "./node-scan.ts";

/** `node-adapter.test.ts` may be installing the original at the same time. */
const copy = "build/node-suite";

beforeAll(() => {
  const filter = (file: string) => path.basename(file) !== "node_modules";
  cpSync(nodeSuite, copy, { recursive: true, filter });
  installSuite(copy);
});

testExpressScans(copy, ["Jest", "Vitest"]);
testFastifyScans(copy, ["Vitest", "node --test"]);
