import type { Session } from "../store/database.ts";
import { countOf, textOf, truthOf, wholeOf } from "../store/row.ts";
import type { Entry } from "./splitwise-entry.ts";

/** A recorded entry with its original content and current state. */
export type Told = {
  readonly id: string;
  /** The event that created it. */
  readonly event: string;
  readonly isDeleted: boolean;
  /** The last version of an expense; 1 for anything else. */
  readonly version: number;
  readonly content: Content;
};

/** The fields by which two entries are compared. */
export type Content = {
  readonly kind: Entry["kind"];
  readonly day: string;
  /** Only expenses have one. */
  readonly title: string;
  readonly currency: string;
  readonly cost: bigint;
  /** What each member paid minus their share. Zeros are left out. */
  readonly net: ReadonlyMap<string, bigint>;
};

/** Reads every entry of a group. */
export async function toldBefore(session: Session, group: string): Promise<readonly Told[]> {
  const rows = await session.query(
    `with first as (
       select 'expense' as kind, e.expense_id as id, v.event_id, v.event_date, v.title, v.currency,
         v.amount_minor, last.version, last.deleted
       from expenses as e
       join expense_versions as v using (expense_id)
       cross join lateral (
         select version, deleted from expense_versions as later
         where later.expense_id = e.expense_id order by version desc limit 1
       ) as last
       where e.group_id = $1::uuid and v.version = 1 and not v.deleted
       union all
       select 'payment', settlement_id, event_id, event_date, '', currency, amount_minor, 1,
         exists (select from settlement_reversals as r where r.settlement_id = s.settlement_id)
       from settlements as s where group_id = $1::uuid
       union all
       select 'forgiven', write_off_id, event_id, event_date, '', currency, amount_minor, 1,
         exists (select from write_off_reversals as r where r.write_off_id = w.write_off_id)
       from write_offs as w where group_id = $1::uuid
       union all
       select 'exchange', exchange_id, event_id, event_date, '', currency, amount_minor, 1,
         exists (select from exchange_reversals as r where r.exchange_id = x.exchange_id)
       from exchanges as x where group_id = $1::uuid
     ), moved as (
       select j.event_id, p.member_id, p.currency, sum(p.amount_minor) as net
       from journals as j join postings as p using (journal_id)
       where j.group_id = $1::uuid and j.reverses is null
       group by j.event_id, p.member_id, p.currency
     )
     select kind, first.id::text as id, event_id::text as event, event_date as day, title, currency,
       amount_minor as cost, version, deleted,
       coalesce(string_agg(member_id::text || ' ' || net::text, ',') filter (where net <> 0), '') as net
     from first left join moved using (event_id, currency)
     group by kind, first.id, event_id, event_date, title, currency, amount_minor, version, deleted
     order by first.id`,
    [group],
  );
  return rows.map((row) => ({
    id: textOf(row, "id"),
    event: textOf(row, "event"),
    isDeleted: truthOf(row, "deleted"),
    version: countOf(row, "version"),
    content: {
      kind: kindOf(textOf(row, "kind")),
      day: textOf(row, "day"),
      title: textOf(row, "title"),
      currency: textOf(row, "currency"),
      cost: wholeOf(row, "cost"),
      net: netOf(textOf(row, "net")),
    },
  }));
}

function kindOf(text: string): Entry["kind"] {
  const kinds = ["expense", "payment", "forgiven", "exchange"] as const;
  const kind = kinds.find((each) => each === text);
  if (kind === undefined) throw new Error(`${text} is not a kind of entry`);
  return kind;
}

function netOf(text: string): ReadonlyMap<string, bigint> {
  const parts = text.split(",").filter((part) => part !== "");
  return new Map(
    parts.map((part): [string, bigint] => {
      const [member = "", net = "0"] = part.split(" ");
      return [member, BigInt(net)];
    }),
  );
}

/** Returns a comparison key, with the title's spaces and Unicode form normalised. */
export function contentKey({ kind, day, title, currency, cost, net }: Content): string {
  const called = title.normalize("NFC").replaceAll(/\s+/g, " ").trim();
  const members = [...net].map(([id, minor]) => `${id} ${minor}`).sort();
  return JSON.stringify([kind, day, called, currency, `${cost}`, members]);
}
