import type { RaceResponse } from "@receipts/formats/solver/race.ts";
import type { Exchange, TracedExchange } from "./exchanges.ts";
import { isEqual } from "./row-changes.ts";

/** The exchanges of an execution, by identity. */
export type ExchangeMap = ReadonlyMap<string, Exchange>;

/**
 * Returns whether a serial order gives a statement of the failing interleaving another response. Values that the call's
 * own inserts generate do not count, neither in their responses nor when the call reads them back.
 */
export function differsInSerialOrder(
  read: TracedExchange,
  exchanges: readonly TracedExchange[],
  serial: ExchangeMap,
): boolean {
  const [one, other] = [read.response, serial.get(read.identity)?.response];
  if (one === undefined || other === undefined || isEqual(one, other)) return false;
  if ("refused" in one || "refused" in other || one.done !== other.done) return true;
  if (one.done.startsWith("INSERT")) return false;
  if (one.rows?.length !== other.rows?.length) return true;
  const generated = exchanges
    .filter((exchange) => isEarlierInsert(exchange, read))
    .flatMap(({ response, identity }) => listDifferences(response, serial.get(identity)?.response));
  // An ORM may prefix a column with its table, as in `payment_id`.
  return listDifferences(one, other).some(
    ({ column, values }) =>
      !generated.some((own) => column.endsWith(own.column) && isEqual(values, own.values)),
  );
}

/** Returns whether a statement is an earlier insert of the reading call into a table that the read names. */
function isEarlierInsert({ call, step, access }: TracedExchange, read: TracedExchange): boolean {
  if (call !== read.call || step >= read.step) return false;
  return access.references.some(
    ({ table, action }) =>
      action === "insert" && read.access.references.some((use) => use.table === table),
  );
}

function listDifferences(one: RaceResponse | undefined, other: RaceResponse | undefined) {
  if (one === undefined || other === undefined || "refused" in one || "refused" in other) return [];
  return (one.rows ?? []).flatMap((row, rowIndex) =>
    row.flatMap((value, index) => {
      const values = [value, other.rows?.[rowIndex]?.[index]];
      return isEqual(value, values[1]) ? [] : { column: one.columns?.[index] ?? "", values };
    }),
  );
}
