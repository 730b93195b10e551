import type { Flags } from "@receipts/command-line/table.ts";

// Flags that several commands of `evenly` take.

export const database = {
  database: {
    takes: "url",
    about: "PostgreSQL connection URL, such as postgres://user@host/ledger",
  },
} as const satisfies Flags;

export const place = {
  ...database,
  data: { takes: "folder", about: "directory of a local ledger", reads: true },
} as const satisfies Flags;

export const output = {
  format: {
    takes: "format",
    about: "output format",
    choices: ["text", "json"],
    otherwise: "text",
  },
  result: { takes: "file", about: "also write the JSON result to this file", writes: true },
} as const satisfies Flags;

export const book = {
  book: {
    takes: "file",
    about: "write all journals, postings and balances to this file",
    writes: true,
  },
} as const satisfies Flags;

export const events = {
  events: {
    takes: "file",
    about: "create an in-memory ledger from this events file",
    reads: true,
  },
} as const satisfies Flags;

export const tamper = {
  tamper: {
    takes: "file",
    about: "run this SQL as the owner on the in-memory ledger, to test verification",
    many: "repeated",
    reads: true,
  },
} as const satisfies Flags;

export const asOf = {
  asOf: { takes: "date", about: "include only entries up to this date, such as 2026-10-03" },
} as const satisfies Flags;

export const ofGroup = {
  group: { takes: "name", about: "include only this group" },
} as const satisfies Flags;
