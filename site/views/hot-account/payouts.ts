import type { Admission } from "@receipts/formats/solver/admission.ts";
import type { Transfer } from "../escrow/decide.ts";

/** The positions of the two sliders. */
export type PayoutSettings = {
  /** The number of transfers that the hot account pays. */
  readonly hotCount: number;
  readonly amount: number;
};

export type PayoutOutcome =
  | { readonly tag: "committed" | "refused"; readonly waitedRounds: number }
  | { readonly tag: "deferred"; readonly shortfall: number };

export const hotAccount = "A";
const payers = [..."ABCDEFGH"];
const payees = "STUVWXYZ";

export const sliderRanges = {
  hotCount: { min: 1, max: payers.length, step: 1 },
  amount: { min: 10, max: 80, step: 10 },
};

/** Lists the transfers. With a `hotCount` of 2, they are A → S, A → T, C → U, D → V and so on. */
export function listPayouts({ hotCount, amount }: PayoutSettings): readonly Transfer[] {
  return payers.map((payer, index) => ({
    id: `p${index + 1}`,
    from: index < hotCount ? hotAccount : payer,
    to: payees.charAt(index),
    amount,
  }));
}

/**
 * Runs each transfer under its own lock, so that it waits one round for each earlier commit of its payer. No two
 * transfers share a payee. A refusal writes nothing, so it adds no round.
 */
export function runWithLocks(settings: PayoutSettings, balance: number): readonly PayoutOutcome[] {
  const commitsByPayer = new Map<string, number>();
  return listPayouts(settings).map(({ from, amount }) => {
    const commits = commitsByPayer.get(from) ?? 0;
    if (balance - commits * amount < amount) return { tag: "refused", waitedRounds: commits };
    commitsByPayer.set(from, commits + 1);
    return { tag: "committed", waitedRounds: commits };
  });
}

/** Formats the transfers as a batch file for `yichus admit`. */
export function formatPayoutBatch(settings: PayoutSettings): string {
  return JSON.stringify(
    listPayouts(settings).map(({ id, from, to, amount }) => ({
      id,
      operation: "transfer",
      input: { source: from, target: to, amount: String(amount) },
    })),
  );
}

/** Converts the solver's verdicts. Throws on a verdict that the figure cannot draw. */
export function toBatchOutcomes({ operations }: Admission): readonly PayoutOutcome[] {
  return operations.map((operation) => {
    if (operation.verdict === "admitted") return { tag: "committed", waitedRounds: 0 };
    const trace = operation.verdict === "deferred" ? operation.why[0] : undefined;
    if (trace === undefined || !("bound" in trace))
      throw new Error(`${operation.id} is ${operation.verdict}, but breaks no bound`);
    return { tag: "deferred", shortfall: Number(trace.shortfall) };
  });
}
