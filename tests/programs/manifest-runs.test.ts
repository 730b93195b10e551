import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { copyProject, expectToReproduce, rerun } from "./manifest-runs.testing.ts";

test.for(["admission/escrow", "ledger/verify-clean"])("the manifest's run %s reproduces", (id) => {
  expectToReproduce(id);
});

test.for([
  ["admission/escrow", "content/demos/admission/batch-sample.json", /"amount": "?\d+/g],
  ["ledger/verify-clean", "content/demos/ledger/kyoto/events.json", /"minor": "3200000/g],
] as const)("%s fails after an amount in %s changes", ([id, input, amount]) => {
  const directory = copyProject();
  const file = path.join(directory, input);
  writeFileSync(file, readFileSync(file, "utf8").replace(amount, "$&0"));
  const { status, output } = rerun(directory, id);
  expect(output).toContain(`input ${input} differs from the accepted version`);
  expect(output).toMatch(/output \S+\.json changed/);
  expect(status).toBe(1);
});
