import { type Admission, decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { explainOperation } from "@receipts/formats/solver/admission-messages.ts";
import {
  compactSchema,
  expandCompact,
  streamCompactJson,
} from "@receipts/formats/solver/compact.ts";
import { expect, test } from "vitest";
import { readDemoFile as read } from "../admission/cases/demo.testing.ts";
import { admit } from "../index.ts";
import { findExplainedOperation } from "./explain-operation.ts";

/** Transfers between four accounts. Some use an unknown account or an invalid amount. */
const manyTransfers = Array.from({ length: 60 }, (_, index) => ({
  id: `t${index}`,
  operation: "transfer",
  input: {
    source: "ABCDZ"[index % 5] ?? "",
    target: "BCDA"[index % 4] ?? "",
    amount: ((index * 7) % 40) - 1,
  },
}));

test.each([
  ["ledger.spec.bosatsu", manyTransfers],
  ["ledger.spec.bosatsu", read("batch-sample.json")],
  ["ledger_parity.spec.bosatsu", read("batch-sample.json")],
  ["ledger_parity.spec.bosatsu", read("batch-24.json")],
] as const)(
  "a compact result for %s explains each operation as the full result does",
  async (spec, batch) => {
    const sources = [read("ledger.bosatsu"), read(spec), read("ledger_handlers.bosatsu")];
    const result = await admit({ sources, batch });
    if (!result.ok) throw new Error(result.printed);
    const full = decodeAdmission(result.document);
    const text = [...streamCompactJson(full)].join("");
    const compact = expandCompact(compactSchema.parse(JSON.parse(text)));
    const getReasons = (admission: Admission, id: string) => {
      const operation = findExplainedOperation(admission, id);
      return operation && [operation.verdict, ...explainOperation(operation, admission)];
    };
    for (const { id } of full.operations)
      expect(getReasons(compact, id)).toEqual(getReasons(full, id));
  },
);

test("the compact form of a result that does not list a changed key throws", async () => {
  const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(read);
  const result = await admit({ sources, batch: read("batch-sample.json") });
  if (!result.ok) throw new Error(result.printed);
  const full = decodeAdmission(result.document);
  expect(() => [...streamCompactJson({ ...full, keys: full.keys.slice(1) })]).toThrow(
    'the result does not list the key "A"',
  );
});
