import { absAmount } from "../entry-content.ts";
import type { ImportEntry, PersonAmount } from "../import-entry.ts";
import type { StoredEntry } from "./stored-entries.ts";

/**
 * Returns a function that counts the rows in which a person's column has the same amount as a member has in a ledger
 * entry with the same date and cost. A high count suggests that the column belongs to that member under a new name.
 */
export function createMatchingRowCounter(
  entries: readonly ImportEntry[],
  stored: readonly StoredEntry[],
): (person: number, member: string) => number {
  return (person, member) => {
    const memberKeys = new Set(
      stored
        .flatMap(({ versions }) => versions)
        .flatMap(({ day, cost, nets }) =>
          nets
            .filter((net) => net.member === member)
            .map(({ currency, minor }) => `${day} ${currency} ${absAmount(cost)} ${minor}`),
        ),
    );
    const keys = entries.flatMap((entry) =>
      getPersonNets(entry, person).map(
        ({ cost, net }) => `${entry.day} ${entry.currency} ${absAmount(cost)} ${net}`,
      ),
    );
    return keys.filter((key) => memberKeys.has(key)).length;
  };
}

function getPersonNets(
  entry: ImportEntry,
  person: number,
): readonly { readonly cost: bigint; readonly net: bigint }[] {
  if (entry.kind === "expense") {
    const findAmount = (amounts: readonly PersonAmount[]) =>
      amounts.find((it) => it.person === person)?.amount ?? 0n;
    return [{ cost: entry.cost, net: findAmount(entry.paid) - findAmount(entry.owed) }];
  }
  return (entry.kind === "exchange" ? [entry] : entry.transfers)
    .filter(({ from, to }) => from === person || to === person)
    .map(({ from, amount }) => ({ cost: amount, net: from === person ? amount : -amount }));
}
