import { CannotRunError } from "@receipts/command-line/context.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import type {
  AddInput,
  AddPeopleInput,
  EditInput,
  EntrySelector,
  ForgiveInput,
  LeaveInput,
  PayInput,
} from "../input-types.ts";
import { addExpense, addForgiveness, addPayment, forgiveAll } from "../operations/add.ts";
import { addPeople } from "../operations/add-people.ts";
import { deleteEntry } from "../operations/delete.ts";
import { editEntry } from "../operations/edit.ts";
import { leave } from "../operations/leave.ts";
import { getActiveMembers, readAllGroups } from "../operations/members/groups.ts";
import { rename } from "../operations/rename.ts";
import { undoCommandOrEntry } from "../operations/undo.ts";
import type { ConfirmWriteOptions } from "./confirm-write.ts";
import { confirmAndWrite } from "./confirm-write.ts";
import type { LedgerCommandContext } from "./context.ts";
import { resolveLocalDay } from "./local-day.ts";
import { withLedger } from "./open-ledger.ts";
import type { LocationFlags } from "./open-location.ts";
import { requireLocation } from "./output.ts";

type AmountOperands = { readonly amount: string; readonly currency: string | undefined };

/** `evenly add TITLE AMOUNT CURRENCY --paid WHO` */
export function addCommand(
  context: LedgerCommandContext,
  { amount, currency, ...args }: ConfirmWriteOptions & AddInput & AmountOperands,
): Promise<number> {
  const { for: sharedWith = [] } = args;
  const input = {
    ...withLocalDate(context, args),
    amount: joinAmountOperands(amount, currency),
    for: sharedWith.length === 0 ? undefined : sharedWith,
  };
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => addExpense(database, input, writeOptions),
  });
}

/** `evenly pay FROM TO AMOUNT CURRENCY` */
export function payCommand(
  context: LedgerCommandContext,
  { amount, currency, ...args }: ConfirmWriteOptions & PayInput & AmountOperands,
): Promise<number> {
  const input = { ...withLocalDate(context, args), amount: joinAmountOperands(amount, currency) };
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => addPayment(database, input, writeOptions),
  });
}

/** `evenly forgive CREDITOR DEBTOR AMOUNT CURRENCY`, or `evenly forgive CREDITOR DEBTOR --all` */
export function forgiveCommand(
  context: LedgerCommandContext,
  {
    amount,
    currency,
    all,
    ...args
  }: ConfirmWriteOptions &
    Omit<ForgiveInput, "amount"> &
    Record<keyof AmountOperands, string | undefined> & { readonly all: boolean },
): Promise<number> {
  if (all) {
    if (amount !== undefined || args.force)
      throw new CannotRunError(
        `--all forgives what the balances show, in each currency: remove ${amount === undefined ? "--force" : `"${amount}"`}, or pass an amount without --all`,
      );
    const dated = withLocalDate(context, args);
    return confirmAndWrite(context, args, {
      operation: (database, writeOptions) => forgiveAll(database, dated, writeOptions),
    });
  }
  if (amount === undefined)
    throw new CannotRunError(
      "missing argument <amount>: pass one such as 0.25 EUR, or --all to forgive the whole debt",
    );
  const input = { ...withLocalDate(context, args), amount: joinAmountOperands(amount, currency) };
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => addForgiveness(database, input, writeOptions),
  });
}

/** `evenly edit ENTRY --amount 130` */
export function editCommand(
  context: LedgerCommandContext,
  {
    paid,
    for: sharedWith,
    amount,
    ...args
  }: ConfirmWriteOptions &
    EntrySelector & {
      readonly entry: string;
      readonly title?: string | undefined;
      readonly date?: string | undefined;
      readonly amount: readonly string[];
      readonly paid: readonly string[];
      readonly for: readonly string[];
    },
): Promise<number> {
  const { entry, group, title } = args;
  const { date } = args.date === undefined ? args : withLocalDate(context, args);
  const input: EditInput = {
    entry,
    group,
    title,
    date,
    amount: amount.length === 0 ? undefined : amount.join(" "),
    paid: paid.length === 0 ? undefined : paid,
    for: sharedWith.length === 0 ? undefined : sharedWith,
  };
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => editEntry(database, input, writeOptions),
  });
}

/** `evenly delete ENTRY` */
export function deleteCommand(
  context: LedgerCommandContext,
  args: ConfirmWriteOptions & EntrySelector & { readonly entry: string },
): Promise<number> {
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => deleteEntry(database, args, writeOptions),
  });
}

/** `evenly undo [ENTRY]` */
export function undoCommand(
  context: LedgerCommandContext,
  args: ConfirmWriteOptions & EntrySelector,
): Promise<number> {
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => undoCommandOrEntry(database, args, writeOptions),
  });
}

/** `evenly group add GROUP MEMBERS…` */
export function groupAddCommand(
  context: LedgerCommandContext,
  args: ConfirmWriteOptions & AddPeopleInput,
): Promise<number> {
  return confirmAndWrite(context, args, {
    mode: "create",
    operation: (database, writeOptions) => addPeople(database, args, writeOptions),
  });
}

/** `evenly group leave MEMBER` */
export function groupLeaveCommand(
  context: LedgerCommandContext,
  args: ConfirmWriteOptions & LeaveInput,
): Promise<number> {
  const input = withLocalDate(context, args);
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => leave(database, input, writeOptions),
  });
}

/** `evenly group list` */
export async function groupListCommand(
  context: LedgerCommandContext,
  args: LocationFlags,
): Promise<number> {
  const location = requireLocation(context, args);
  const groups = await withLedger(context, location, (database) =>
    database.transaction("snapshot", readAllGroups),
  );
  const lines = groups.map((group) => {
    // `left` is the date on which the member left the group.
    const formerMembers = group.members.filter(
      ({ left, isRemoved }) => left !== undefined && !isRemoved,
    );
    const departures = formerMembers
      .map(({ name, left: day }) => `; ${name} left on ${day}`)
      .join("");
    return `${group.name}: ${joinWithAnd(getActiveMembers(group).map(({ name }) => name))}${departures}\n`;
  });
  context.out(lines.length === 0 ? "no groups yet\n" : lines.join(""));
  return 0;
}

/** Runs `evenly group rename OLD NEW`. With `--group`, it renames a member of that group. */
export function groupRenameCommand(
  context: LedgerCommandContext,
  {
    from,
    to,
    group,
    ...args
  }: ConfirmWriteOptions & {
    readonly from: string;
    readonly to: string;
    readonly group?: string | undefined;
  },
): Promise<number> {
  const input = group === undefined ? { group: from, to } : { group, member: from, to };
  return confirmAndWrite(context, args, {
    operation: (database, writeOptions) => rename(database, input, writeOptions),
  });
}

/**
 * Joins the amount and currency operands into one text. Throws if both contain digits, because they would otherwise be
 * parsed as one number with a space in it.
 */
function joinAmountOperands(amount: string, currency = ""): string {
  if (!(/\p{Nd}/u.test(amount) && /\p{Nd}/u.test(currency))) return `${amount} ${currency}`.trim();
  throw new CannotRunError(
    `"${amount}" and "${currency}" are both numbers: put quotes around a title or an amount that contains spaces`,
  );
}

function withLocalDate<Args extends { readonly date?: string | undefined }>(
  context: LedgerCommandContext,
  args: Args,
): Args {
  return { ...args, date: resolveLocalDay(context, args.date) };
}
