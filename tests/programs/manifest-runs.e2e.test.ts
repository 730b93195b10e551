import { test } from "vitest";
import { expectToReproduce } from "./manifest-runs.testing.ts";

test.for(["admission/", "ledger/"])("the manifest's runs under %s reproduce", (prefix) => {
  expectToReproduce(prefix);
});
