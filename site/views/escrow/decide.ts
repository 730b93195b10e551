import type { Admission } from "@receipts/formats/solver/admission.ts";

/**
 * An account with its balance before the batch, and the lower (`least`) and upper (`most`) limits that the balance
 * must always stay within.
 */
export type EscrowAccount = {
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

/** A transfer, and whether it is safe in any order with the transfers admitted before it. */
export type TransferDecision = Transfer & {
  /** The limit that the transfer could violate: on which side, and by how much. */
  readonly violation?: {
    readonly account: string;
    readonly side: "low" | "high";
    readonly by: number;
  };
};

export function extractBatch({ keys, operations }: Pick<Admission, "keys" | "operations">): {
  readonly accounts: readonly EscrowAccount[];
  readonly transfers: readonly Transfer[];
} {
  const accounts = keys.map(({ key, initial, bounds }): EscrowAccount => {
    const limit = (kind: string) => bounds.find((candidate) => candidate.kind === kind)?.limit;
    const max = limit("at_most");
    return {
      name: key,
      initial: Number(initial),
      least: Number(limit("at_least") ?? Number.NEGATIVE_INFINITY),
      most: max === undefined ? undefined : Number(max),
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
 * Admits each transfer in turn if the limits hold in the worst-case order. The build checks this simplified version
 * against the solver.
 */
export function decideTransfers(
  accounts: readonly EscrowAccount[],
  transfers: readonly Transfer[],
): readonly TransferDecision[] {
  const debits = new Map<string, number>();
  const credits = new Map<string, number>();
  return transfers.map((transfer): TransferDecision => {
    const { from, to, amount } = transfer;
    const [source, target] = [from, to].map((name) =>
      accounts.find((candidate) => candidate.name === name),
    );
    if (source === undefined || target === undefined)
      throw new Error(`no account ${from} or ${to}`);
    const sent = (debits.get(from) ?? 0) + amount;
    const received = (credits.get(to) ?? 0) + amount;
    const shortfall = source.least - (source.initial - sent);
    if (shortfall > 0)
      return { ...transfer, violation: { account: from, side: "low", by: shortfall } };
    const excess = target.initial + received - (target.most ?? Number.POSITIVE_INFINITY);
    if (excess > 0) return { ...transfer, violation: { account: to, side: "high", by: excess } };
    debits.set(from, sent);
    credits.set(to, received);
    return transfer;
  });
}

/**
 * Returns an order in which a deferred transfer violates its limit: after the admitted transfers that move the balance
 * in the same direction.
 */
export function findViolatingOrder(
  decisions: readonly TransferDecision[],
  forced: TransferDecision,
): readonly Transfer[] {
  const { violation } = forced;
  const pushesSameLimit = ({ from, to }: Transfer) =>
    (violation?.side === "low" ? from : to) === violation?.account;
  const before = decisions.filter(
    (candidate) => candidate.violation === undefined && pushesSameLimit(candidate),
  );
  return [...before, forced];
}
