import { sizeOf } from "./content.ts";
import type { Entry, Part } from "./splitwise-entry.ts";
import type { Stored } from "./stored-entries.ts";

/** Returns a function that counts the rows in which a column has the amount that a member has in the ledger. */
export function sharedRows(
  entries: readonly Entry[],
  stored: readonly Stored[],
): (person: number, member: string) => number {
  return (person, member) => {
    const own = new Set(
      stored
        .flatMap(({ versions }) => versions)
        .flatMap(({ day, cost, nets }) =>
          nets
            .filter((net) => net.member === member)
            .map(({ currency, minor }) => `${day} ${currency} ${sizeOf(cost)} ${minor}`),
        ),
    );
    const keys = entries.flatMap((entry) =>
      netsOf(entry, person).map(
        ({ cost, net }) => `${entry.day} ${entry.currency} ${sizeOf(cost)} ${net}`,
      ),
    );
    return keys.filter((key) => own.has(key)).length;
  };
}

function netsOf(
  entry: Entry,
  person: number,
): readonly { readonly cost: bigint; readonly net: bigint }[] {
  if (entry.kind === "expense") {
    const own = (parts: readonly Part[]) => parts.find((it) => it.person === person)?.amount ?? 0n;
    return [{ cost: entry.cost, net: own(entry.paid) - own(entry.used) }];
  }
  return (entry.kind === "exchange" ? [entry] : entry.transfers)
    .filter(({ from, to }) => from === person || to === person)
    .map(({ from, amount }) => ({ cost: amount, net: from === person ? amount : -amount }));
}
