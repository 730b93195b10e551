import type {
  Asking,
  Choice,
  Editing,
  Forgiveness,
  Leaving,
  Ledger,
  Log,
  Paying,
  People,
  Reason,
  Renaming,
  Result,
  Settling,
  Spending,
  Writing,
  Written,
} from "../types.ts";
import { addExpense, addForgiveness, addPayment } from "../verbs/add.ts";
import { deleteEntry, undoEntry } from "../verbs/correct.ts";
import { editEntry } from "../verbs/edit.ts";
import { addPeople as addPeopleTo, leave as leaveIn, rename as renameIn } from "../verbs/people.ts";
import { settleGroup } from "../verbs/settle.ts";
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
  people: People,
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => addPeopleTo(database, people, writing));
}

/** Renames a group, or a member if one is given. On a server only the ledger's owner may. */
export function rename(
  ledger: Ledger,
  renaming: Renaming,
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => renameIn(database, renaming, writing));
}

/** Lets a member leave who is at 0. New expenses are not shared with them; `addPeople` brings them back. */
export function leave(
  ledger: Ledger,
  leaving: Leaving,
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => leaveIn(database, leaving, writing));
}

/**
 * Adds an expense.
 *
 *     await add(ledger, { title: "Dinner", amount: "120.50 EUR", paid: "Asha", for: "Asha,Jonas" }, now());
 */
export function add(
  ledger: Ledger,
  spending: Spending,
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => addExpense(database, spending, writing));
}

/**
 * Adds what a member really paid another.
 *
 *     await pay(ledger, { from: "Jonas", to: "Asha", amount: "40 EUR" }, now());
 */
export function pay(ledger: Ledger, paying: Paying, writing: Writing): Promise<Result<Written>> {
  return on(ledger, (database) => addPayment(database, paying, writing));
}

/**
 * Forgives a debt. No money moves.
 *
 *     await forgive(ledger, { creditor: "Asha", debtor: "Mia", amount: "0.17 EUR" }, now());
 */
export function forgive(
  ledger: Ledger,
  forgiveness: Forgiveness,
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => addForgiveness(database, forgiveness, writing));
}

/**
 * Adds the payments that `settleUp` finds, as made. With rates all debts first turn into debts in one currency.
 *
 *     await settle(ledger, { rates: { into: "EUR", rates: ["JPY=0.0061", "INR=0.011"] } }, now());
 */
export function settle(
  ledger: Ledger,
  settling: Settling,
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => settleGroup(database, settling, writing));
}

/**
 * Changes what an entry says; what is left out stays.
 *
 *     await edit(ledger, { entry: "Dinner", amount: "130 EUR" }, now());
 */
export function edit(ledger: Ledger, editing: Editing, writing: Writing): Promise<Result<Written>> {
  return on(ledger, (database) => editEntry(database, editing, writing));
}

/** Takes an entry back, by its number or title. */
export function remove(
  ledger: Ledger,
  choice: Choice & { readonly entry: string },
  writing: Writing,
): Promise<Result<Written>> {
  return on(ledger, (database) => deleteEntry(database, choice, writing));
}

/** Writes the correction after which the last entry, or the one that is named, is undone. */
export function undo(ledger: Ledger, choice: Choice, writing: Writing): Promise<Result<Written>> {
  return on(ledger, (database) => undoEntry(database, choice, writing));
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
export function why(ledger: Ledger, asking: Asking): Promise<Result<readonly Reason[]>> {
  return on(ledger, (database) => explainBalance(database, asking));
}
