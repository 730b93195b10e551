import { parseDateInput } from "../operations/input/parse-date.ts";
import type { LedgerCommandContext } from "./context.ts";
import { unwrapOrThrow } from "./output.ts";

/**
 * Parses a date such as `yesterday` relative to the user's local date rather than the UTC date. An omitted date
 * defaults to the local date.
 */
export function resolveLocalDay(
  { user }: LedgerCommandContext,
  date: string | undefined,
): string | undefined {
  return user === undefined ? date : unwrapOrThrow(parseDateInput(date, { today: user.today() }));
}
