import type { Point } from "@receipts/formats/tables/plain-number.ts";

/** How the user's files are written. Each field is a flag of `yichus admit`. */
export type Layout = {
  readonly keyColumn?: string | undefined;
  readonly balanceColumn?: string | undefined;
  /** Columns that are not read. A state's ignored columns are copied to the next state. */
  readonly ignoreColumn?: readonly string[] | undefined;
  /** Decimal places of amounts in the batch, the state and JSON rules. The program sees whole units. */
  readonly scale?: number | undefined;
  /** The fields that `scale` applies to, for structs with several numbers. */
  readonly amountField?: readonly string[] | undefined;
  readonly decimalMark?: Point | undefined;
};
