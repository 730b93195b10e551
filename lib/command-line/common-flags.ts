import type { Flags } from "./command-table.ts";

/** The largest value that a flag for a count, such as `--steps`, accepts. */
export const countMax = 999_999_999;

export const formatFlags = {
  format: {
    valueName: "format",
    description: "output format",
    choices: ["text", "json"],
    default: "text",
  },
} as const satisfies Flags;

export const resultFlags = {
  result: {
    valueName: "file",
    description: "write the result to this file, as JSON",
    writes: true,
  },
} as const satisfies Flags;
