import { decideTransfers, type EscrowAccount, type Transfer } from "./decide.ts";

/** The effect of one transfer on an account, after the whole batch has been decided. */
export type BalanceStep = {
  readonly id: string;
  readonly status: "applied" | "failed" | "deferred";
  /** The change that the transfer asks for. */
  readonly delta: number;
  readonly before: number;
  readonly after: number;
};

/** Returns the ids of the transfers that fit, on the assumption that each earlier one that fits has been applied. */
export function approveInArrivalOrder(
  accounts: readonly EscrowAccount[],
  transfers: readonly Transfer[],
): readonly string[] {
  let current = accounts;
  return transfers.flatMap((transfer) => {
    if (decideTransfers(current, [transfer])[0]?.violation !== undefined) return [];
    current = current.map((it) => ({ ...it, initial: it.initial + getDelta(transfer, it.name) }));
    return [transfer.id];
  });
}

/** Applies the approved transfers to one account in arrival order, without checking them again. */
export function listBalanceSteps(
  account: EscrowAccount,
  transfers: readonly Transfer[],
  approvedIds: readonly string[],
  failedId: string | undefined,
): readonly BalanceStep[] {
  const getStatus = (id: string): BalanceStep["status"] => {
    if (!approvedIds.includes(id)) return "deferred";
    return id === failedId ? "failed" : "applied";
  };
  let balance = account.initial;
  return transfers.flatMap((transfer) => {
    const delta = getDelta(transfer, account.name);
    if (delta === 0) return [];
    const status = getStatus(transfer.id);
    const before = balance;
    if (status === "applied") balance += delta;
    return [{ id: transfer.id, status, delta, before, after: balance }];
  });
}

function getDelta({ from, to, amount }: Transfer, account: string): number {
  return (to === account ? amount : 0) - (from === account ? amount : 0);
}
