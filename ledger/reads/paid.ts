import type { PaidReport } from "@receipts/formats/ledger/paid.ts";
import type { Database } from "../store/database.ts";
import { getBigInt, getText, getTextOrNull } from "../store/row.ts";

/**
 * Reads the total payments between members, per pair and currency. A reversed settlement counts as zero. A write-off
 * changes balances like a payment although no money moves, so only settlement postings are read.
 */
export async function readPaid(
  database: Database,
  asOf: string | null,
  groupId?: string,
): Promise<PaidReport> {
  const rows = await database.transaction("snapshot", (session) =>
    session.query(
      `
      select
        payer.group_id::text as "group", g.name as group_name,
        payer.member_id::text as from_member, f.name as from_name,
        payee.member_id::text as to_member, t.name as to_name,
        payer.currency, sum(payer.amount_minor) as amount
      from postings as payer
      join postings as payee using (journal_id, currency)
      join journals as j using (journal_id)
      left join groups as g on g.group_id = payer.group_id
      left join members as f on f.group_id = payer.group_id and f.member_id = payer.member_id
      left join members as t on t.group_id = payer.group_id and t.member_id = payee.member_id
      where payer.posting_kind = 'SETTLE_PAY' and payee.posting_kind = 'SETTLE_RECEIVE'
        and ($1::text is null or j.event_date <= $1::text collate "C")
        and ($2::uuid is null or payer.group_id = $2::uuid)
      group by 1, 2, 3, 4, 5, 6, 7
      having sum(payer.amount_minor) <> 0
      order by 1, payer.currency collate "C", 3, 5`,
      [asOf, groupId ?? null],
    ),
  );
  const groups = Map.groupBy(rows, (row) => getText(row, "group"));
  return {
    schema: "evenly.paid/1",
    asOf,
    groups: [...groups].map(([group, transfers]) => ({
      group,
      name: transfers[0] === undefined ? null : getTextOrNull(transfers[0], "group_name"),
      paid: transfers.map((row) => ({
        from: getText(row, "from_member"),
        fromName: getTextOrNull(row, "from_name"),
        to: getText(row, "to_member"),
        toName: getTextOrNull(row, "to_name"),
        currency: getText(row, "currency"),
        minor: getBigInt(row, "amount"),
      })),
    })),
  };
}
