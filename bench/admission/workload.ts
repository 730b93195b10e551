import { readFileSync } from "node:fs";
import type { AdmissionProblem } from "../../solver/admission/decide/question.ts";
import {
  type PreparedProgram,
  prepareProgram,
  withUserPackages,
} from "../../solver/admission/decide-batch.ts";
import { compile } from "../../solver/bosatsu/compile.ts";
import type { Source } from "../../solver/bosatsu/tree/source.ts";

const demo = new URL("../../content/demos/admission/", import.meta.url);
const readSource = (path: string): Source => ({
  path,
  text: readFileSync(new URL(path, demo), "utf8"),
});

type Policy = "none" | "parity";

/** Returns the demo's sources with `accounts` accounts instead of four. Account `a3` has the cap. */
export function createLedgerSources(
  accounts: number,
  { policy = "none", balance = 1000 }: { readonly policy?: Policy; readonly balance?: number } = {},
): readonly Source[] {
  const spec = readSource(policy === "none" ? "ledger.spec.bosatsu" : "ledger_parity.spec.bosatsu");
  const ledger = readSource("ledger.bosatsu");
  const initialBalancesSource = `opening: Dict[String, Int] = range(${accounts}).foldl_List(
  empty_Dict(string_Order), (all, n) -> all.add_key("a\${int_to_String(n)}", ${balance})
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

export function loadLedgerProgram(accounts: number, policy: Policy = "none"): PreparedProgram {
  const sources = createLedgerSources(accounts, { policy });
  const compilation = compile(sources);
  if (compilation.failed) throw new Error("the benchmark's ledger does not compile");
  return prepareProgram(withUserPackages(compilation, sources));
}

/** Returns pseudo-random transfers, the same on every run (the generator from Numerical Recipes). */
export function generateBatch(operations: number, accounts: number): string {
  let state = 2026;
  const next = (count: number): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const rows = Array.from({ length: operations }, (_, index) => ({
    id: `t${index}`,
    operation: "transfer",
    input: {
      source: `a${next(accounts)}`,
      target: `a${next(accounts)}`,
      amount: String(1 + next(20)),
    },
  }));
  return JSON.stringify(rows);
}

/** Returns the baseline: a greedy loop over typed arrays that neither explains nor replays its decisions. */
export function createGreedyBaseline({ keys, operations }: AdmissionProblem): () => number {
  const initial = Float64Array.from(keys, ({ initial: balance }) => Number(balance));
  const limit = (kind: string, fallback: number): Float64Array =>
    Float64Array.from(keys, ({ limits }) =>
      Number(limits.find((each) => each.kind === kind)?.limit ?? fallback),
    );
  const floor = limit("at_least", Number.NEGATIVE_INFINITY);
  const cap = limit("at_most", Number.POSITIVE_INFINITY);
  const moves = operations.flatMap(({ effects }) => {
    const [debit, credit] = effects;
    return debit && credit ? [[debit.key, credit.key, Number(credit.delta)] as const] : [];
  });
  const source = Int32Array.from(moves, ([from]) => from);
  const target = Int32Array.from(moves, ([, to]) => to);
  const amount = Float64Array.from(moves, ([, , size]) => size);
  const { length } = initial;
  return () => {
    const debits = new Float64Array(length);
    const credits = new Float64Array(length);
    let admitted = operations.length - moves.length;
    for (let index = 0; index < amount.length; index += 1) {
      const from = valueAt(source, index);
      const to = valueAt(target, index);
      const size = valueAt(amount, index);
      const low = valueAt(initial, from) - valueAt(debits, from) - size;
      const high = valueAt(initial, to) + valueAt(credits, to) + size;
      if (low < valueAt(floor, from) || high > valueAt(cap, to)) continue;
      debits[from] = valueAt(debits, from) + size;
      credits[to] = valueAt(credits, to) + size;
      admitted += 1;
    }
    return admitted;
  };
}

/** Reads an element. Every index here is in range, and the JavaScript engine inlines this function. */
function valueAt(numbers: Float64Array | Int32Array, index: number): number {
  return numbers[index] ?? 0;
}
