import type { Admission } from "@receipts/formats/solver/admission.ts";
import fc from "fast-check";
import { expect, test } from "vitest";
import { compiled, resultText } from "../admission/cases/demo.testing.ts";
import { judgeWith, load } from "../admission/judge.ts";
import { readQueue } from "../admission/state/queue.ts";
import { assertLaw } from "../law.testing.ts";
import { certify } from "./certificate.ts";
import { ledgers } from "./results.testing.ts";

const programs = Object.values(ledgers).map((files) => load(compiled(files)));

const account = fc.constantFrom(..."ABCDABCDZ");
const transfer = fc.record({
  source: account,
  target: account,
  amount: fc.oneof(fc.integer({ min: 1, max: 12 }), fc.integer({ min: -60, max: 160 })).map(String),
});
const options = fc.record({
  mode: fc.constantFrom("greedy" as const, "maximum" as const),
  replay: fc.constantFrom("witness" as const, "all" as const),
  searchBound: fc.integer({ min: 2, max: 8 }),
});

test("law: whatever is admitted certifies", () => {
  const seen = new Set<string>();
  const batch = fc.oneof(
    fc.array(transfer, { maxLength: 7 }),
    fc.array(transfer, { minLength: 13, maxLength: 20 }),
  );
  const waiting = fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 3 });
  assertLaw(
    fc.property(
      fc.constantFrom(...programs),
      batch,
      options,
      fc.option(waiting, { nil: undefined }),
      (program, transfers, asked, ages) => {
        const all = transfers.map((input, at) => ({ id: `t${at}`, operation: "transfer", input }));
        const operations = all
          .slice(0, ages?.length ?? 0)
          .map((each, at) => ({ ...each, age: ages?.[at] }));
        const carried =
          ages === undefined
            ? undefined
            : readQueue({
                path: "q.json",
                text: JSON.stringify({ schema: "yichus.deferred/1", operations }),
              });
        const fresh = JSON.stringify(all.slice(operations.length));
        const judged = judgeWith(program, fresh, { ...asked, carried });
        const text = resultText(judged);
        const result: Admission = JSON.parse(text);
        for (const { verdict } of result.operations) seen.add(`${asked.mode} ${verdict}`);
        for (const { searched } of result.components) seen.add(searched ? "searched" : "too large");
        expect(certify(text)).toMatchObject({ ok: true });
      },
    ),
    {
      numRuns: 150,
      reached: () => expect(seen.size).toBe(8),
    },
  );
});
