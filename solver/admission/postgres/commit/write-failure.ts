import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import pg from "pg";

/** Returns the reason that reports a failed write in a verdict. It omits the error's text, which can have other people's data. */
export function formatWriteFailure(error: unknown): string {
  const reason = "When this operation was tried, your write failed";
  const cause = error instanceof Error ? error.cause : undefined;
  if (!(cause instanceof pg.DatabaseError)) return `${reason}.`;
  const constraint = cause.constraint ? `, constraint ${quoteInput(cause.constraint)}` : "";
  return `${reason} (SQLSTATE ${cause.code}${constraint}).`;
}
