import { toCanonicalJson } from "@receipts/formats/json/canonical-json.ts";
import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import { createInputError } from "../../program/input-error.ts";
import type { AdmissionProblem, KeyState, ProblemOperation } from "../decide/question.ts";
import { getMagnitude } from "../decide/question.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { assertExportable } from "./exportable.ts";

/**
 * Exports a batch as accounts and transfers for a double-entry ledger like TigerBeetle, with the result code that each
 * transfer should get when they run one by one in arrival order. In that ledger, an account's balance is its credits
 * minus its debits, measured from the key's lower bound.
 *
 * A lower bound becomes `debits_must_not_exceed_credits`. That flag and its opposite are mutually exclusive, so if a
 * key also has an upper bound, a credit becomes five linked transfers: make the transfer, move the limit to a control
 * account, post the whole balance as pending against that limit, void the pending transfer, and move the limit back.
 *
 * Throws if an operation is not a transfer between two keys, or if a bound cannot be expressed this way.
 */
export function exportTigerBeetle(batchDecision: BatchDecision): string {
  assertExportable(batchDecision);
  const { problem } = batchDecision;
  const accounts = problem.keys.map((key, index) => toAccount(key, index));
  const controls = accounts.flatMap(({ control }) => control ?? []);
  return toCanonicalJson({
    schema: "yichus.transfers/1",
    accounts: [
      { id: operatorAccountId, key: null, flags: [] },
      ...accounts.map(({ id, key, flags }) => ({ id, key, flags })),
      ...controls.map(({ id }) => ({ id, key: null, flags: ["credits_must_not_exceed_debits"] })),
    ],
    opening: accounts.flatMap(({ opening }) => opening),
    transfers: toTransfers(problem, accounts),
  });
}

const operatorAccountId = "1";

type Account = {
  readonly id: string;
  readonly key: string;
  readonly flags: readonly string[];
  /** The transfers that establish the account's initial balance. */
  readonly opening: readonly OpeningTransfer[];
  /** The control account that enforces the upper bound of a key that has both bounds. */
  readonly control: { readonly id: string; readonly limit: Int } | undefined;
};

type OpeningTransfer = {
  readonly debit_account_id: string;
  readonly credit_account_id: string;
  readonly amount: string;
};

function toAccount(state: KeyState, index: number): Account {
  const { key, initial, limits, sumOf } = state;
  if (sumOf !== undefined)
    throw createInputError(`${key} is a sum of keys and cannot be exported as an account.`);
  const floors = limits.flatMap(({ kind, limit }) => (kind === "at_least" ? [limit] : []));
  const caps = limits.flatMap(({ kind, limit }) => (kind === "at_most" ? [limit] : []));
  if (floors.length > 1 || caps.length > 1) {
    throw createInputError(`${key} has more than one lower or upper bound.`);
  }
  const [floor] = floors;
  const [cap] = caps;
  const id = String(index + 2);
  const createOpeningTransfers = (amount: Int): readonly OpeningTransfer[] => {
    if (amount === 0) return [];
    const [debit, credit] = amount > 0 ? [operatorAccountId, id] : [id, operatorAccountId];
    const size = String(getMagnitude(amount));
    return [{ debit_account_id: debit, credit_account_id: credit, amount: size }];
  };
  if (floor === undefined && cap === undefined) {
    return { id, key, flags: [], opening: createOpeningTransfers(initial), control: undefined };
  }
  if (floor === undefined) {
    const flags = ["credits_must_not_exceed_debits"];
    return {
      id,
      key,
      flags,
      opening: createOpeningTransfers(subtract(initial, cap ?? 0)),
      control: undefined,
    };
  }
  const control =
    cap === undefined ? undefined : { id: String(index + 1002), limit: subtract(cap, floor) };
  const flags = ["debits_must_not_exceed_credits"];
  return { id, key, flags, opening: createOpeningTransfers(subtract(initial, floor)), control };
}

type KeyTransfer = { readonly source: number; readonly target: number; readonly amount: Int };

function toKeyTransfer({ id, touches, effects }: ProblemOperation): KeyTransfer {
  const [first, second] = effects;
  const [source, target] = touches;
  if (effects.length === 0 && source !== undefined) {
    return { source, target: target ?? source, amount: 0 };
  }
  if (first === undefined || second === undefined || first.delta !== subtract(0, second.delta)) {
    throw createInputError(`${id} is not a transfer from one key to another.`);
  }
  if (effects.length > 2) throw createInputError(`${id} changes more than two keys.`);
  return first.delta < 0
    ? { source: first.key, target: second.key, amount: second.delta }
    : { source: second.key, target: first.key, amount: first.delta };
}

function toTransfers(problem: AdmissionProblem, accounts: readonly Account[]): readonly object[] {
  const balances = problem.keys.map(({ initial }) => initial);
  return problem.operations.map((operation, index) => {
    const transfer = toKeyTransfer(operation);
    const code = getResultCode(problem, balances, transfer);
    if (code === "ok") {
      balances[transfer.source] = subtract(balances[transfer.source] ?? 0, transfer.amount);
      balances[transfer.target] = add(balances[transfer.target] ?? 0, transfer.amount);
    }
    return {
      operation: operation.id,
      expected: code,
      chain: buildTransferChain(accounts, transfer, index),
    };
  });
}

/** Returns the first result code that applies, in the order in which TigerBeetle checks them. */
function getResultCode(
  { keys }: AdmissionProblem,
  balances: readonly Int[],
  transfer: KeyTransfer,
): string {
  const { source, target, amount } = transfer;
  if (source === target) return "accounts_must_be_different";
  const getLimits = (key: number, kind: string): readonly Int[] =>
    (keys[key]?.limits ?? []).flatMap((limit) => (limit.kind === kind ? [limit.limit] : []));
  const low = subtract(balances[source] ?? 0, amount);
  if (getLimits(source, "at_least").some((limit) => low < limit)) return "exceeds_credits";
  const high = add(balances[target] ?? 0, amount);
  return getLimits(target, "at_most").some((limit) => high > limit) ? "exceeds_debits" : "ok";
}

function buildTransferChain(
  accounts: readonly Account[],
  { source, target, amount }: KeyTransfer,
  index: number,
): readonly object[] {
  const from = accounts[source]?.id ?? "";
  const to = accounts[target]?.id ?? "";
  const control = accounts[target]?.control;
  const id = (step: number): string => String((index + 1) * 10 + step);
  const baseTransfer = {
    id: id(0),
    debit_account_id: from,
    credit_account_id: to,
    amount: String(amount),
  };
  if (control === undefined || source === target) return [{ ...baseTransfer, flags: [] }];
  const limit = String(control.limit);
  const accountPair = (debit: string, credit: string): object => ({
    debit_account_id: debit,
    credit_account_id: credit,
  });
  return [
    { ...baseTransfer, flags: ["linked"] },
    { id: id(1), ...accountPair(control.id, operatorAccountId), amount: limit, flags: ["linked"] },
    {
      id: id(2),
      ...accountPair(to, control.id),
      amount: "max",
      flags: ["linked", "balancing_debit", "pending"],
    },
    {
      id: id(3),
      ...accountPair(to, control.id),
      amount: "0",
      pending_id: id(2),
      flags: ["linked", "void_pending_transfer"],
    },
    { id: id(4), ...accountPair(operatorAccountId, control.id), amount: limit, flags: [] },
  ];
}
