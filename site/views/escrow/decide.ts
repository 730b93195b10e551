import type { Admission } from "@receipts/formats/solver/admission.ts";

/** An account with its balance before the batch, and the limits that hold at every moment. */
export type Account = {
  readonly name: string;
  readonly initial: number;
  readonly least: number;
  /** Undefined if there is no upper limit. */
  readonly most: number | undefined;
};

export type Transfer = {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
};

/** A transfer and whether it can run in any order with those that were taken before it. */
export type Decided = Transfer & {
  /** The limit that it could break: by how much, and on which side. */
  readonly breaks?: {
    readonly account: string;
    readonly side: "low" | "high";
    readonly by: number;
  };
};

export function batchOf({ keys, operations }: Pick<Admission, "keys" | "operations">): {
  readonly accounts: readonly Account[];
  readonly transfers: readonly Transfer[];
} {
  const accounts = keys.map(({ key, initial, bounds }): Account => {
    const limit = (kind: string) => bounds.find((it) => it.kind === kind)?.limit;
    const most = limit("at_most");
    return {
      name: key,
      initial: Number(initial),
      least: Number(limit("at_least") ?? Number.NEGATIVE_INFINITY),
      most: most === undefined ? undefined : Number(most),
    };
  });
  const transfers = operations.map(({ id, effects }): Transfer => {
    const from = effects.find(({ delta }) => delta.startsWith("-"));
    const to = effects.find(({ delta }) => !delta.startsWith("-"));
    if (from === undefined || to === undefined) throw new Error(`${id} moves nothing`);
    return { id, from: from.key, to: to.key, amount: Number(to.delta) };
  });
  return { accounts, transfers };
}

/**
 * Admits each transfer in turn if it keeps the limits in the worst order. The build checks this small version
 * against the solver.
 */
export function decide(
  accounts: readonly Account[],
  transfers: readonly Transfer[],
): readonly Decided[] {
  const out = new Map<string, number>();
  const into = new Map<string, number>();
  return transfers.map((transfer): Decided => {
    const { from, to, amount } = transfer;
    const [source, target] = [from, to].map((name) => accounts.find((it) => it.name === name));
    if (source === undefined || target === undefined)
      throw new Error(`no account ${from} or ${to}`);
    const sent = (out.get(from) ?? 0) + amount;
    const arrived = (into.get(to) ?? 0) + amount;
    const short = source.least - (source.initial - sent);
    if (short > 0) return { ...transfer, breaks: { account: from, side: "low", by: short } };
    const over = target.initial + arrived - (target.most ?? Number.POSITIVE_INFINITY);
    if (over > 0) return { ...transfer, breaks: { account: to, side: "high", by: over } };
    out.set(from, sent);
    into.set(to, arrived);
    return transfer;
  });
}

/**
 * Returns an order in which a refused transfer breaks its limit: after the admitted transfers that push the
 * same way.
 */
export function breakingOrder(decided: readonly Decided[], forced: Decided): readonly Transfer[] {
  const { breaks } = forced;
  const pushesSameLimit = ({ from, to }: Transfer) =>
    (breaks?.side === "low" ? from : to) === breaks?.account;
  const before = decided.filter((it) => it.breaks === undefined && pushesSameLimit(it));
  return [...before, forced];
}
