import type { Event } from "@receipts/formats/ledger/events.ts";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import * as z from "zod";
import type { Session } from "../store/database.ts";

type FactRow = { readonly table: Table; readonly row: object };

/** A row as JSON text. */
export type EncodedRow = { readonly table: Table; readonly json: string };

/** The columns written to each table. Referenced tables come first. */
const COLUMNS = {
  expenses: "expense_id, group_id",
  expense_versions:
    "expense_id, version, event_id, deleted, event_date, title, currency, amount_minor, paid_by, split",
  settlements:
    "settlement_id, group_id, event_id, event_date, from_member, to_member, currency, amount_minor",
  settlement_reversals: "settlement_id, event_id",
  write_offs:
    "write_off_id, group_id, event_id, event_date, debtor, creditor, currency, amount_minor",
  write_off_reversals: "write_off_id, event_id",
  exchanges:
    "exchange_id, group_id, event_id, event_date, from_member, to_member, currency, amount_minor, into_currency, rate",
  exchange_reversals: "exchange_id, event_id",
  outbox: "event_id, group_id, event_type, payload",
} as const;

type Table = keyof typeof COLUMNS;

/** Writes facts and their outbox events, with one statement per table. */
export async function writeFacts(session: Session, encoded: readonly EncodedRow[]): Promise<void> {
  const rows = Map.groupBy(encoded, ({ table }) => table);
  for (const [table, columns] of Object.entries(COLUMNS)) {
    const own = rows.get(table as Table);
    if (own === undefined) continue;
    // The column's default would look up the epoch for every row.
    const epoch = table === "outbox" ? ["epoch", "(select current_relay_epoch())"] : [];
    await session.query(
      `insert into ${table} (${[columns, ...epoch.slice(0, 1)].join(", ")})
       select ${[columns, ...epoch.slice(1)].join(", ")}
       from jsonb_populate_recordset(null::${table}, $1::jsonb)`,
      [`[${own.map(({ json }) => json).join()}]`],
    );
  }
}

/** Returns the rows that record an event. Throws if it does not fit the schema. */
export function rowsOf(event: Event): readonly EncodedRow[] {
  // Encoding turns amounts into text.
  const payload = z.encode(eventSchema, event);
  const { id: event_id, group: group_id, type: event_type } = payload;
  const told: FactRow = { table: "outbox", row: { event_id, group_id, event_type, payload } };
  return [...factsOf(payload), told].map(({ table, row }) => ({
    table,
    json: JSON.stringify(row),
  }));
}

function factsOf(told: z.input<typeof eventSchema>): readonly FactRow[] {
  const { id: event_id, group: group_id } = told;
  switch (told.type) {
    case "expense.created":
      return [{ table: "expenses", row: { expense_id: told.expense, group_id } }, versionOf(told)];
    case "expense.amended":
      return [versionOf(told)];
    case "expense.deleted": {
      const row = { expense_id: told.expense, version: told.version + 1, event_id, deleted: true };
      return [{ table: "expense_versions", row }];
    }
    case "settlement.recorded": {
      const between = { from_member: told.from, to_member: told.to };
      return [
        {
          table: "settlements",
          row: { settlement_id: told.settlement, ...between, ...paymentOf(told) },
        },
      ];
    }
    case "write_off.recorded": {
      const { debtor, creditor } = told;
      return [
        {
          table: "write_offs",
          row: { write_off_id: told.writeOff, debtor, creditor, ...paymentOf(told) },
        },
      ];
    }
    case "exchange.recorded": {
      const between = { from_member: told.from, to_member: told.to };
      const into = { into_currency: told.into, rate: told.rate };
      return [
        {
          table: "exchanges",
          row: { exchange_id: told.exchange, ...between, ...into, ...paymentOf(told) },
        },
      ];
    }
    case "settlement.reversed":
      return [{ table: "settlement_reversals", row: { settlement_id: told.settlement, event_id } }];
    case "write_off.reversed":
      return [{ table: "write_off_reversals", row: { write_off_id: told.writeOff, event_id } }];
    case "exchange.reversed":
      return [{ table: "exchange_reversals", row: { exchange_id: told.exchange, event_id } }];
  }
}

type Told = z.input<typeof eventSchema>;

function versionOf(
  told: Extract<Told, { readonly type: "expense.created" | "expense.amended" }>,
): FactRow {
  return {
    table: "expense_versions",
    row: {
      expense_id: told.expense,
      version: told.version,
      event_id: told.id,
      deleted: false,
      event_date: told.date,
      title: told.title,
      currency: told.total.currency,
      amount_minor: told.total.minor,
      paid_by: told.paidBy,
      split: told.split,
    },
  };
}

function paymentOf({ id, group, date, amount }: Extract<Told, { readonly amount: unknown }>) {
  return {
    event_id: id,
    group_id: group,
    event_date: date,
    currency: amount.currency,
    amount_minor: amount.minor,
  };
}
