import { parseDateInput } from "../operations/parse-date.ts";
import type { LedgerCommandContext } from "./context.ts";
import { orCannotRun } from "./output.ts";

/** Parses a date relative to the user's local day rather than the UTC day. An omitted date defaults to the local day. */
export function resolveLocalDay(
  { user }: LedgerCommandContext,
  date: string | undefined,
): string | undefined {
  return user === undefined ? date : orCannotRun(parseDateInput(date, { today: user.today() }));
}
