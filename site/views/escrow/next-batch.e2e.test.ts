import { readFileSync } from "node:fs";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { extractBatch } from "./decide.ts";

const read = (run: string) =>
  decodeAdmission(readFileSync(`accepted/admission/${run}/admission.json`, "utf8"));

test("the run admission/next-batch retries the sample's deferrals on its final balances, and admits t6 and t7", () => {
  const [first, next] = [read("escrow"), read("next-batch")];
  const keys = first.keys.map((key) => ({ ...key, initial: key.final }));
  const operations = first.operations.filter(({ verdict }) => verdict === "deferred");
  expect(extractBatch(next)).toEqual(extractBatch({ keys, operations }));
  expect(next.admitted).toEqual(["t6", "t7"]);
});
