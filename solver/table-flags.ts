// The flags with which `yichus admit` and `watch` read tables and state files.

export const stateFlag = {
  valueName: "file",
  description: "the initial balances, as CSV or JSON",
  reads: true,
} as const;

/** Flags that describe the columns and number format of the user's CSV and JSON files. */
export const layoutFlags = {
  keyColumn: {
    valueName: "name",
    description:
      "the column that contains the keys of the balances; with --database, a,b is a composite key",
  },
  balanceColumn: { valueName: "name", description: "the column that contains the balances" },
  ignoreColumn: {
    valueName: "name",
    description: 'a CSV column that is not read; "*" is every unknown column of the batch',
    many: "repeated",
  },
  scale: {
    valueName: "n",
    description: "decimal places of amounts and balances: with 2, 12.50 is 1250 units",
    range: [0, 18],
  },
  amountField: {
    valueName: "name",
    description: "a field that --scale applies to, if an input has several numbers",
    many: "repeated",
  },
  decimalMark: {
    valueName: "mark",
    description: "the decimal mark of CSV files, for numbers such as 12.000",
    choices: [".", ","],
  },
  encoding: {
    valueName: "name",
    description: "the encoding of CSV files that are not UTF-8, such as shift_jis",
  },
} as const;

export const tableFlags = {
  state: stateFlag,
  nextState: {
    valueName: "file",
    description: "save the balances after the write to this file",
    writes: true,
  },
  acceptState: {
    description: "with --carry, accept balances that changed after the previous write",
  },
  ...layoutFlags,
  compact: { description: "write a compact result, about the size of the batch" },
} as const;

/** Loads the code for CSV files, state files and JSON rules. A page downloads it only for a command that needs it. */
export const tables = () => import("./admission/tables.ts");
