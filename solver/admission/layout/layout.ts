import type { DecimalMark } from "@receipts/formats/tables/normalize-number.ts";

/** The layout of the user's files. Each field corresponds to a flag of `yichus admit`. */
export type FileLayout = {
  readonly keyColumn?: string | undefined;
  readonly balanceColumn?: string | undefined;
  /** The columns that are not read. The ignored columns of a state file are copied unchanged to the next state file. */
  readonly ignoreColumn?: readonly string[] | undefined;
  /** Decimal places of amounts in the batch, the state and JSON rules. The program sees integer minor units. */
  readonly scale?: number | undefined;
  /** The fields that `scale` applies to, for structs with several numbers. */
  readonly amountField?: readonly string[] | undefined;
  readonly decimalMark?: DecimalMark | undefined;
  /** The encoding from which the command has decoded its CSV files. */
  readonly encoding?: string | undefined;
};
