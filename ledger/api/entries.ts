import type {
  AddInput,
  AddPeopleInput,
  BalanceExplanation,
  EditInput,
  EntrySelector,
  ForgiveInput,
  LeaveInput,
  Ledger,
  Log,
  PayInput,
  RenameInput,
  Result,
  SettleInput,
  WhyQuery,
  WriteOptions,
  WriteResult,
} from "../types.ts";
import { addExpense, addForgiveness, addPayment } from "../verbs/add.ts";
import { deleteEntry } from "../verbs/delete.ts";
import { editEntry } from "../verbs/edit.ts";
import { addPeople as addPeopleTo, leave as leaveIn, rename as renameIn } from "../verbs/people.ts";
import { settleGroup } from "../verbs/settle.ts";
import { undoCommandOrEntry } from "../verbs/undo.ts";
import { explainBalance, readLog } from "../verbs/why.ts";
import { on } from "./result.ts";

// The library functions behind the everyday commands, taking names and amounts as people type them. Each
// writes its entry and moves the balances atomically.

/**
 * Makes a group, or adds people to it.
 *
 *     await addPeople(ledger, { group: "Trip", members: ["Asha", "Jonas", "Mia"] }, now());
 *     // with const now = () => ({ at: new Date().toISOString(), seed: crypto.randomUUID() });
 */
export function addPeople(
  ledger: Ledger,
  input: AddPeopleInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => addPeopleTo(database, input, options));
}

/** Renames a group, or a member if one is given. On a server only the ledger's owner may. */
export function rename(
  ledger: Ledger,
  input: RenameInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => renameIn(database, input, options));
}

/** Lets a member leave who is at 0. New expenses are not shared with them; `addPeople` brings them back. */
export function leave(
  ledger: Ledger,
  input: LeaveInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => leaveIn(database, input, options));
}

/**
 * Adds an expense.
 *
 *     await add(ledger, { title: "Dinner", amount: "120.50 EUR", paid: "Asha", for: "Asha,Jonas" }, now());
 */
export function add(
  ledger: Ledger,
  input: AddInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => addExpense(database, input, options));
}

/**
 * Adds what a member really paid another.
 *
 *     await pay(ledger, { from: "Jonas", to: "Asha", amount: "40 EUR" }, now());
 */
export function pay(
  ledger: Ledger,
  input: PayInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => addPayment(database, input, options));
}

/**
 * Forgives a debt. No money moves.
 *
 *     await forgive(ledger, { creditor: "Asha", debtor: "Mia", amount: "0.17 EUR" }, now());
 */
export function forgive(
  ledger: Ledger,
  input: ForgiveInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => addForgiveness(database, input, options));
}

/**
 * Adds the payments that `settleUp` finds, as made. With rates all debts first turn into debts in one currency.
 *
 *     await settle(ledger, { rates: { into: "EUR", rates: ["JPY=0.0061", "INR=0.011"] } }, now());
 */
export function settle(
  ledger: Ledger,
  input: SettleInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => settleGroup(database, input, options));
}

/**
 * Changes what an entry says; what is left out stays.
 *
 *     await edit(ledger, { entry: "Dinner", amount: "130 EUR" }, now());
 */
export function edit(
  ledger: Ledger,
  input: EditInput,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => editEntry(database, input, options));
}

/** Takes an entry back, by its number or title. */
export function remove(
  ledger: Ledger,
  selector: EntrySelector & { readonly entry: string },
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => deleteEntry(database, selector, options));
}

/** Undoes the last call that is still in effect, or only the given entry. Each call goes further back. */
export function undo(
  ledger: Ledger,
  selector: EntrySelector,
  options: WriteOptions,
): Promise<Result<WriteResult>> {
  return on(ledger, (database) => undoCommandOrEntry(database, selector, options));
}

/** Returns the entries, the newest first, with the numbers by which entries can be corrected. */
export function log(
  ledger: Ledger,
  of: { readonly group?: string } = {},
): Promise<Result<readonly Log[]>> {
  return on(ledger, (database) => readLog(database, of));
}

/**
 * Returns the entries that make up a member's balance in each currency.
 *
 *     for (const { text, parts } of orThrow(await why(ledger, { member: "Asha" }))) console.log(text, parts);
 */
export function why(
  ledger: Ledger,
  query: WhyQuery,
): Promise<Result<readonly BalanceExplanation[]>> {
  return on(ledger, (database) => explainBalance(database, query));
}
