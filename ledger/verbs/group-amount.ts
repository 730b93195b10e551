import { textOf } from "../store/row.ts";
import type { Result } from "../types.ts";
import { type Amount, readAmount } from "./read-amount.ts";
import type { WriteContext } from "./record-entry.ts";

/** Reads an amount in a group, whose currencies settle a bare number or a symbol. */
export async function readGroupAmount(
  text: string,
  { session, group }: WriteContext,
): Promise<Result<Amount>> {
  const rows = await session.query(
    "select distinct currency::text from balances where group_id = $1::uuid",
    [group.id],
  );
  const currencies = rows.map((row) => textOf(row, "currency")).sort();
  return readAmount(text, { currencies });
}
