import { CannotRun } from "@receipts/command-line/world.ts";
import type {
  AddInput,
  AddPeopleInput,
  EditInput,
  EntrySelector,
  ForgiveInput,
  LeaveInput,
  PayInput,
} from "../types.ts";
import { addExpense, addForgiveness, addPayment } from "../verbs/add.ts";
import { deleteEntry } from "../verbs/delete.ts";
import { editEntry } from "../verbs/edit.ts";
import { joined } from "../verbs/find-name.ts";
import { knownGroups, presentIn } from "../verbs/groups.ts";
import { addPeople, leave, rename } from "../verbs/people.ts";
import { undoCommandOrEntry } from "../verbs/undo.ts";
import { localDay } from "./local-day.ts";
import { withLedger } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import { requirePlace } from "./output.ts";
import type { World } from "./world.ts";
import type { WritingOptions } from "./write-down.ts";
import { writeDown } from "./write-down.ts";

type InCurrency = { readonly amount: string; readonly currency: string | undefined };

/** `evenly add TITLE AMOUNT CURRENCY --paid WHO` */
export function addCommand(
  world: World,
  { amount, currency, ...given }: WritingOptions & AddInput & InCurrency,
): Promise<number> {
  const { for: shared = [] } = given;
  const spending = {
    ...dated(world, given),
    amount: typedAmount(amount, currency),
    for: shared.length === 0 ? undefined : shared,
  };
  return writeDown(world, given, {
    work: (database, writing) => addExpense(database, spending, writing),
  });
}

/** `evenly pay FROM TO AMOUNT CURRENCY` */
export function payCommand(
  world: World,
  { amount, currency, ...given }: WritingOptions & PayInput & InCurrency,
): Promise<number> {
  const paying = { ...dated(world, given), amount: typedAmount(amount, currency) };
  return writeDown(world, given, {
    work: (database, writing) => addPayment(database, paying, writing),
  });
}

/** `evenly forgive CREDITOR DEBTOR AMOUNT CURRENCY` */
export function forgiveCommand(
  world: World,
  { amount, currency, ...given }: WritingOptions & ForgiveInput & InCurrency,
): Promise<number> {
  const forgiveness = { ...dated(world, given), amount: typedAmount(amount, currency) };
  return writeDown(world, given, {
    work: (database, writing) => addForgiveness(database, forgiveness, writing),
  });
}

/** `evenly edit ENTRY --amount 130` */
export function editCommand(
  world: World,
  {
    paid,
    for: shared,
    amount,
    ...given
  }: WritingOptions &
    EntrySelector & {
      readonly entry: string;
      readonly title?: string | undefined;
      readonly date?: string | undefined;
      readonly amount: readonly string[];
      readonly paid: readonly string[];
      readonly for: readonly string[];
    },
): Promise<number> {
  const { entry, group, title } = given;
  const { date } = given.date === undefined ? given : dated(world, given);
  const editing: EditInput = {
    ...{ entry, group, title, date },
    amount: amount.length === 0 ? undefined : amount.join(" "),
    paid: paid.length === 0 ? undefined : paid,
    for: shared.length === 0 ? undefined : shared,
  };
  return writeDown(world, given, {
    work: (database, writing) => editEntry(database, editing, writing),
  });
}

/** `evenly delete ENTRY` */
export function deleteCommand(
  world: World,
  given: WritingOptions & EntrySelector & { readonly entry: string },
): Promise<number> {
  return writeDown(world, given, {
    work: (database, writing) => deleteEntry(database, given, writing),
  });
}

/** `evenly undo [ENTRY]` */
export function undoCommand(world: World, given: WritingOptions & EntrySelector): Promise<number> {
  return writeDown(world, given, {
    work: (database, writing) => undoCommandOrEntry(database, given, writing),
  });
}

/** `evenly group add GROUP MEMBERS…` */
export function groupAddCommand(
  world: World,
  given: WritingOptions & AddPeopleInput,
): Promise<number> {
  return writeDown(world, given, {
    use: "make",
    work: (database, writing) => addPeople(database, given, writing),
  });
}

/** `evenly group leave MEMBER` */
export function groupLeaveCommand(
  world: World,
  given: WritingOptions & LeaveInput,
): Promise<number> {
  const leaving = dated(world, given);
  return writeDown(world, given, {
    work: (database, writing) => leave(database, leaving, writing),
  });
}

/** `evenly group list` */
export async function groupListCommand(world: World, given: LocationFlags): Promise<number> {
  const place = requirePlace(world, given);
  const groups = await withLedger(world, place, (database) =>
    database.transaction("snapshot", knownGroups),
  );
  const lines = groups.map((group) => {
    const gone = group.members.filter(({ left, isRemoved }) => left !== undefined && !isRemoved);
    const left = gone.map(({ name, left: day }) => `; ${name} left on ${day}`).join("");
    return `${group.name}: ${joined(presentIn(group).map(({ name }) => name))}${left}\n`;
  });
  world.out(lines.length === 0 ? "no groups yet\n" : lines.join(""));
  return 0;
}

/** `evenly group rename OLD NEW`, with `--group` of a member. */
export function groupRenameCommand(
  world: World,
  {
    from,
    to,
    group,
    ...given
  }: WritingOptions & {
    readonly from: string;
    readonly to: string;
    readonly group?: string | undefined;
  },
): Promise<number> {
  const renaming = group === undefined ? { group: from, to } : { group, member: from, to };
  return writeDown(world, given, {
    work: (database, writing) => rename(database, renaming, writing),
  });
}

/** Joins the two operands of an amount. Two numbers must not merge into one with a space in it. */
function typedAmount(amount: string, currency = ""): string {
  if (!(/\p{Nd}/u.test(amount) && /\p{Nd}/u.test(currency))) return `${amount} ${currency}`.trim();
  throw new CannotRun(
    `"${amount}" and "${currency}" are both numbers: put quotes around a title or an amount that contains spaces`,
  );
}

function dated<Given extends { readonly date?: string | undefined }>(
  world: World,
  given: Given,
): Given {
  return { ...given, date: localDay(world, given.date) };
}
