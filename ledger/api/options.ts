import { checkOptions, type OptionTable } from "@receipts/formats/options.ts";
import type {
  AddInput,
  AddPeopleInput,
  EditInput,
  EntrySelector,
  ForgiveInput,
  LeaveInput,
  PayInput,
  RenameInput,
  SettleInput,
  WriteOptions,
} from "../types.ts";
import { apiFailure, type OperationResult } from "./result.ts";

/** Returns a `shape` problem if a key that was passed to the function `name` is a misspelled option. */
export function checkKeys<Options>(
  name: string,
  options: Options,
  table: NoInfer<OptionTable<Options>>,
): OperationResult<never> | undefined {
  const problem = checkOptions(`evenly ${name}`, options, table);
  return problem && apiFailure("shape", problem.message, problem.path);
}

/** The input of each function that writes. */
export type WriteInputs = {
  readonly addPeople: AddPeopleInput;
  readonly rename: RenameInput;
  readonly leave: LeaveInput;
  readonly add: AddInput;
  readonly pay: PayInput;
  readonly forgive: ForgiveInput;
  readonly settle: SettleInput;
  readonly edit: EditInput;
  readonly remove: EntrySelector & { readonly entry: string };
  readonly undo: EntrySelector;
};

export const inputFields: { readonly [Name in keyof WriteInputs]: OptionTable<WriteInputs[Name]> } =
  {
    addPeople: { group: true, members: true },
    rename: { group: true, member: true, to: true },
    leave: { group: true, member: true, date: true },
    add: { group: true, title: true, amount: true, paid: true, for: true, date: true },
    pay: { group: true, from: true, to: true, amount: true, date: true },
    forgive: { group: true, creditor: true, debtor: true, amount: true, date: true, force: true },
    settle: { group: true, by: true, rates: { into: true, rates: true }, date: true },
    edit: {
      group: true,
      entry: true,
      title: true,
      amount: true,
      paid: true,
      for: true,
      date: true,
    },
    remove: { group: true, entry: true },
    undo: { group: true, entry: true },
  };

export const writeOptions: OptionTable<WriteOptions> = {
  at: true,
  seed: true,
  preview: true,
  guess: true,
};
