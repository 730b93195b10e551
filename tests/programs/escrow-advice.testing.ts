import { readFileSync } from "node:fs";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import { extractBatch, type Transfer } from "../../site/views/escrow/decide.ts";
import { getSliderRange, renderEscrowStatus } from "../../site/views/escrow/lock-free-figure.ts";
import {
  decidePreparedBatch,
  prepareProgram,
  withUserPackages,
} from "../../solver/admission/decide-batch.ts";
import { compile } from "../../solver/bosatsu/compile.ts";
import { searchBoundDefault } from "../../solver/limits.ts";

// The admission article's figures decide with a simplified rule. This compares their advice with the solver's verdicts.

const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(
  (path) => ({
    path,
    text: readFileSync(`content/demos/admission/${path}`, "utf8"),
  }),
);
const program = prepareProgram(withUserPackages(compile(sources), sources));
const { accounts, transfers } = extractBatch(
  decodeAdmission(readFileSync("accepted/admission/escrow/admission.json", "utf8")),
);
const { min, max, step } = getSliderRange(transfers);
export const amounts = Array.from(
  { length: (max - min) / step + 1 },
  (_, index) => min + index * step,
);
export const sliderPairs = transfers.flatMap((first, index) =>
  transfers.slice(index + 1).map((second) => [first.id, second.id] as const),
);

/** Sets two sliders to every pair of these values, and returns the settings at which the advice is wrong. */
export function listWrongSettings(
  [first, second]: readonly [string, string],
  values: readonly number[],
) {
  const settings = values.flatMap((a) => values.map((b) => ({ [first]: a, [second]: b })));
  return settings.filter((setting) => !isAdviceRight(withAmounts(transfers, setting)));
}

function isAdviceRight(batch: readonly Transfer[]): boolean {
  const status = renderHtml(
    renderEscrowStatus({ language: "en", accounts, transfers: batch, forced: undefined }),
  );
  const id = /(\w+) is deferred/.exec(status)?.[1];
  if (id !== listDeferred(batch)[0]) return false;
  if (id === undefined) return true;
  const offer = Number(/Up to (\d+) would fit/.exec(status)?.[1] ?? 0);
  const fits = (amount: number) => !listDeferred(withAmounts(batch, { [id]: amount })).includes(id);
  return (offer === 0 || fits(offer)) && !fits(offer + 1);
}

function withAmounts(
  batch: readonly Transfer[],
  changes: Readonly<Record<string, number>>,
): readonly Transfer[] {
  return batch.map((transfer) => ({
    ...transfer,
    amount: changes[transfer.id] ?? transfer.amount,
  }));
}

function listDeferred(batch: readonly Transfer[]): readonly string[] {
  const operations = batch.map(({ id, from, to, amount }) => ({
    id,
    operation: "transfer",
    input: { source: from, target: to, amount },
  }));
  const { decision } = decidePreparedBatch(program, JSON.stringify(operations), {
    searchBound: searchBoundDefault,
    replay: "witness",
  });
  return batch.filter((_, index) => !decision.admitted[index]).map(({ id }) => id);
}
