import { readFileSync } from "node:fs";
import type { AdmissionProblem } from "../../solver/admission/decide/question.ts";
import {
  type PreparedProgram,
  prepareProgram,
  withUserPackages,
} from "../../solver/admission/decide-batch.ts";
import { compile } from "../../solver/bosatsu/compile.ts";
import type { Source } from "../../solver/bosatsu/tree/source.ts";

const demoDirectory = new URL("../../content/demos/admission/", import.meta.url);
const readSource = (path: string): Source => ({
  path,
  text: readFileSync(new URL(path, demoDirectory), "utf8"),
});

/** An additional invariant for the ledger. `parity` requires the balance of account `a3` to stay even. */
type Policy = "none" | "parity";

/**
 * Returns the Bosatsu sources of the admission demo, rewritten to have `accountCount` accounts instead of four.
 * Account `a3` is the one with an upper limit on its balance.
 */
function createLedgerSources(accountCount: number, policy: Policy): readonly Source[] {
  const spec = readSource(policy === "none" ? "ledger.spec.bosatsu" : "ledger_parity.spec.bosatsu");
  const ledger = readSource("ledger.bosatsu");
  const initialBalancesSource = `opening: Dict[String, Int] = range(${accountCount}).foldl_List(
  empty_Dict(string_Order), (all, n) -> all.add_key("a\${int_to_String(n)}", 1000)
)`;
  const text = ledger.text
    .replace(/^opening: .*$/m, () => initialBalancesSource)
    .replace('credit_account = "D"', 'credit_account = "a3"')
    .replace("-> Int: 200", "-> Int: 1500");
  return [
    { path: ledger.path, text },
    { path: spec.path, text: spec.text.replace('["D"]', '["a3"]') },
    readSource("ledger_handlers.bosatsu"),
  ];
}

export function loadLedgerProgram(accountCount: number, policy: Policy = "none"): PreparedProgram {
  const sources = createLedgerSources(accountCount, policy);
  const compilation = compile(sources);
  if (compilation.failed) throw new Error("the benchmark's ledger does not compile");
  return prepareProgram(withUserPackages(compilation, sources));
}

/**
 * Returns a JSON batch of pseudo-random transfers that is the same on every run. It uses the linear congruential
 * generator from Numerical Recipes.
 */
export function generateBatch(operationCount: number, accountCount: number): string {
  let state = 2026;
  const randomBelow = (count: number): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const transfers = Array.from({ length: operationCount }, (_, index) => ({
    id: `t${index}`,
    operation: "transfer",
    input: {
      source: `a${randomBelow(accountCount)}`,
      target: `a${randomBelow(accountCount)}`,
      amount: String(1 + randomBelow(20)),
    },
  }));
  return JSON.stringify(transfers);
}

/** Returns the baseline: a greedy loop over typed arrays that neither explains nor replays its decisions. */
export function createGreedyBaseline({ keys, operations }: AdmissionProblem): () => number {
  const initial = Float64Array.from(keys, ({ initial: balance }) => Number(balance));
  const collectLimits = (kind: string, fallback: number): Float64Array =>
    Float64Array.from(keys, ({ limits }) =>
      Number(limits.find((candidate) => candidate.kind === kind)?.limit ?? fallback),
    );
  const lowerLimits = collectLimits("at_least", Number.NEGATIVE_INFINITY);
  const upperLimits = collectLimits("at_most", Number.POSITIVE_INFINITY);
  const transfers = operations.flatMap(({ effects }) => {
    const [debit, credit] = effects;
    return debit && credit ? [[debit.key, credit.key, Number(credit.delta)] as const] : [];
  });
  const sourceIndexes = Int32Array.from(transfers, ([from]) => from);
  const targetIndexes = Int32Array.from(transfers, ([, to]) => to);
  const amounts = Float64Array.from(transfers, ([, , transferAmount]) => transferAmount);
  const { length } = initial;
  return () => {
    const debits = new Float64Array(length);
    const credits = new Float64Array(length);
    let admitted = operations.length - transfers.length;
    for (let index = 0; index < amounts.length; index += 1) {
      const from = readElement(sourceIndexes, index);
      const to = readElement(targetIndexes, index);
      const transferAmount = readElement(amounts, index);
      const lowestSourceBalance =
        readElement(initial, from) - readElement(debits, from) - transferAmount;
      const highestTargetBalance =
        readElement(initial, to) + readElement(credits, to) + transferAmount;
      if (
        lowestSourceBalance < readElement(lowerLimits, from) ||
        highestTargetBalance > readElement(upperLimits, to)
      )
        continue;
      debits[from] = readElement(debits, from) + transferAmount;
      credits[to] = readElement(credits, to) + transferAmount;
      admitted += 1;
    }
    return admitted;
  };
}

/** Reads an element. Every index here is in range, and the JavaScript engine inlines this function. */
function readElement(numbers: Float64Array | Int32Array, index: number): number {
  return numbers[index] ?? 0;
}
