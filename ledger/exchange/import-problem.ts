import type { TableProblem } from "@receipts/formats/tables/find-table.ts";

/** The reason that a row of the file cannot be imported. Rows are numbered from 1, including the header. */
export type RowProblem = { readonly row: number } & (
  | { readonly code: "cells"; readonly found: number; readonly expected: number }
  | { readonly code: "date"; readonly text: string }
  /** The day and the month could be swapped. */
  | { readonly code: "date_unclear"; readonly text: string }
  | { readonly code: "currency"; readonly text: string }
  /** The currency had been withdrawn by the row's date. */
  | { readonly code: "former_currency"; readonly currency: string; readonly ended: string }
  | { readonly code: "amount"; readonly text: string }
  /** `1,200` could mean 1200 or 1.2. */
  | { readonly code: "amount_unclear"; readonly text: string }
  /** There is neither a description nor a category, or it is too long. */
  | { readonly code: "title" }
  /** The net amounts do not sum to zero: a person is missing, or a cell is wrong. */
  | { readonly code: "not_zero"; readonly sum: string; readonly currency: string }
  /** The members lent each other more than the row's cost. */
  | {
      readonly code: "cost";
      readonly cost: bigint;
      readonly lent: bigint;
      readonly currency: string;
    }
  /** The payers column contradicts the amounts. */
  | { readonly code: "payers"; readonly text: string }
  /** One row of an exchange is missing, or the two do not mirror each other. */
  | { readonly code: "exchange_side" }
  /** The shares in a Spliit export do not add up to the cost. */
  | {
      readonly code: "spliit_shares";
      readonly sum: string;
      readonly total: string;
      readonly currency: string;
    }
  /** A Spliit export does not identify a payer who has no share. */
  | { readonly code: "spliit_payer"; readonly candidates: readonly string[] }
  /** The row lacks category and cost like a totals row, but does not match the totals. */
  | { readonly code: "total_unclear" }
  /** The row could be a payment or an expense, and its category is in an unknown language. */
  | { readonly code: "payment_unclear"; readonly category: string }
);

export type ImportProblem =
  | TableProblem
  /** The name of the group or of a member is invalid. */
  | { readonly code: "name"; readonly of: "group" | "member"; readonly name: string }
  | { readonly code: "name_twice"; readonly name: string }
  /** In one row the day comes first, and in another the month. */
  | { readonly code: "day_orders"; readonly day: string; readonly month: string }
  | { readonly code: "rows"; readonly rows: readonly RowProblem[] };
