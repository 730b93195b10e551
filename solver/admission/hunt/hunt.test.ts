import { decodeBatch } from "@receipts/formats/solver/batch.testing.ts";
import { expect, test } from "vitest";
import {
  admitFiles,
  batchFileName,
  compileFiles,
  type DemoFiles,
  domainFileName,
  handlersFileName,
  miniLedger,
  replaceInFile,
  staleReadEdit,
  withoutPositiveAmountRule,
} from "../cases/demo.testing.ts";
import { type HuntResult, huntForDrift } from "./hunt.ts";

function huntFiles(files: DemoFiles, options: { runs?: number; seed?: number } = {}): HuntResult {
  return huntForDrift(compileFiles(files), { runs: 600, seed: 1, searchBound: 8, ...options });
}

/**
 * Formats the smallest batch on which the handlers deviate from the specification (drift), for example as `transfer A
 * A 1, transfer B C 2`.
 */
function formatShrunkBatch({ counterexample }: HuntResult): string | undefined {
  if (counterexample === undefined) return undefined;
  const decoded = decodeBatch(counterexample.batch);
  if (!decoded.ok) throw new Error(decoded.error.message);
  return decoded.value
    .map(({ operation, input }) =>
      [operation, ...(input instanceof Map ? input.values() : [])].join(" "),
    )
    .join(", ");
}

const editHandlers = (from: string, to: string): DemoFiles =>
  replaceInFile(miniLedger, handlersFileName, from, to);
const editHandlersWithoutRule = (from: string, to: string): DemoFiles =>
  replaceInFile(withoutPositiveAmountRule(miniLedger), handlersFileName, from, to);

const cases: readonly (readonly [string, DemoFiles, string])[] = [
  [
    "a credit that is applied twice",
    editHandlers(".add(amount))", ".add(amount).add(amount))"),
    "transfer A A 1",
  ],
  [
    "an omitted debit",
    editHandlers("balance_of(now, source).sub(amount)", "balance_of(now, source)"),
    "transfer A A 1",
  ],
  [
    "a stale read that breaks a transfer from an account to itself",
    editHandlers(...staleReadEdit),
    "transfer A A 1",
  ],
  [
    "a negative amount that only the handler rejects",
    editHandlersWithoutRule(
      "if now.permits(request):",
      "if now.permits(request).and(cmp_Int(amount, 0) matches GT | EQ):",
    ),
    "transfer A B -1",
  ],
  [
    "an off-by-one guard at the upper bound",
    replaceInFile(
      miniLedger,
      domainFileName,
      "above_floor.and(balance <= cap_of(account))",
      "above_floor.and(balance <= cap_of(account).sub(1))",
    ),
    "transfer A D 50",
  ],
  [
    "an off-by-one guard at the lower bound",
    replaceInFile(
      miniLedger,
      domainFileName,
      "above_floor = floor_of(account) <= balance",
      "above_floor = floor_of(account).add(1) <= balance",
    ),
    "transfer A B 200",
  ],
  [
    "an amount that wraps past 2^31",
    editHandlersWithoutRule(
      "now <- accounts.read().bind()\n",
      "now <- accounts.read().bind()\n  amount = amount.mod_Int(2147483648)\n",
    ),
    "transfer A B -1",
  ],
  [
    "an undeclared fee on large amounts",
    editHandlers(
      "    _ <- accounts.write(now).bind()",
      '    large = cmp_Int(amount, 25) matches GT\n    fee = 1 if large else 0\n    now = now.with_balance("B", balance_of(now, "B").sub(fee))\n    _ <- accounts.write(now).bind()',
    ),
    "transfer A A 26",
  ],
];

test.for(cases)(
  "the search for handlers that deviate from the specification finds %s and shrinks the batch",
  async ([, files, batch]) => {
    const result = huntFiles(files);
    expect(formatShrunkBatch(result)).toBe(batch);
    const outcome = await admitFiles(
      new Map(files).set(batchFileName, result.counterexample?.batch ?? ""),
    );
    expect(outcome.status).toBe(1);
    expect(outcome.text).toContain("Model drift");
  },
);

test("the search for deviations from the specification finds none in correct handlers and reports how many batches it tried", () => {
  const result = huntFiles(miniLedger);
  expect(result).toMatchObject({
    batchesTried: 600,
    skippedHandlers: [],
    counterexample: undefined,
  });
  expect(result.batchesExecuted).toBeGreaterThan(200);
});

test("the search for deviations from the specification is deterministic for a seed, and tries nothing with zero runs", () => {
  const [, files] = cases[0] ?? ["", miniLedger];
  expect(huntFiles(files)).toEqual(huntFiles(files));
  expect(huntFiles(files, { runs: 0 })).toEqual({
    batchesTried: 0,
    batchesExecuted: 0,
    skippedHandlers: [],
    counterexample: undefined,
  });
});

test("a deviation from the specification that needs two operations is found, and the batch is shrunk to those two", () => {
  const files = editHandlers(
    "if now.permits(request):",
    'if now.permits(request).and(not(balance_of(now, "B").eq_Int(61))):',
  );
  const result = huntFiles(files, { runs: 4000 });
  expect(formatShrunkBatch(result)?.split(", ")).toHaveLength(2);
});
