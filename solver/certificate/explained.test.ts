import { type Admission, decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { sentencesOf } from "@receipts/formats/solver/admission-sentences.ts";
import { compactSchema, compactText, expanded } from "@receipts/formats/solver/compact.ts";
import { expect, test } from "vitest";
import { demoFile as read } from "../admission/cases/demo.testing.ts";
import { admit } from "../index.ts";
import { explained } from "./explained.ts";

/** Transfers between four accounts, some of them of accounts and amounts that there are not. */
const many = Array.from({ length: 60 }, (_, at) => ({
  id: `t${at}`,
  operation: "transfer",
  input: {
    source: "ABCDZ"[at % 5] ?? "",
    target: "BCDA"[at % 4] ?? "",
    amount: ((at * 7) % 40) - 1,
  },
}));

test.each([
  ["ledger.spec.bosatsu", many],
  ["ledger.spec.bosatsu", read("batch-sample.json")],
  ["ledger_parity.spec.bosatsu", read("batch-sample.json")],
  ["ledger_parity.spec.bosatsu", read("batch-24.json")],
] as const)(
  "the short form of %s tells of each operation what the whole one does",
  async (spec, batch) => {
    const sources = [read("ledger.bosatsu"), read(spec), read("ledger_handlers.bosatsu")];
    const answer = await admit({ sources, batch });
    if (!answer.ok) throw new Error(answer.printed);
    const whole = decodeAdmission(answer.document);
    const text = [...compactText(whole)].join("");
    const short = expanded(compactSchema.parse(JSON.parse(text)));
    const reasons = (admission: Admission, id: string) => {
      const operation = explained(admission, id);
      return operation && [operation.verdict, ...sentencesOf(operation, admission)];
    };
    for (const { id } of whole.operations) expect(reasons(short, id)).toEqual(reasons(whole, id));
  },
);
