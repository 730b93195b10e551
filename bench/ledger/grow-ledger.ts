import type pg from "pg";

/**
 * The generated ledger has this many groups of three members. Every group has the same number of journals
 * (double-entry transactions), and every journal has three postings.
 */
const groupCount = 20_000;
const postingsPerJournal = 3;

/** Returns a SQL expression for a deterministic UUID. `prefix` distinguishes journals, groups and members. */
const uuidSql = (prefix: string, numberSql: string) =>
  `('01990000-0000-7000-${prefix}-' || lpad(to_hex(${numberSql}), 12, '0'))::uuid`;

/** Returns a SQL expression for the event behind a journal of the group `g`. The expense has the event's id. */
const eventSql = (idSql: string): string => `jsonb_build_object(
  'type', 'expense.created', 'id', ${idSql}, 'at', '2026-10-03T09:12:00.000Z', 'group', ${uuidSql("9000", "g")},
  'expense', ${idSql}, 'version', 1, 'date', '2026-10-03', 'title', 'Tea',
  'total', jsonb_build_object('currency', 'EUR', 'minor', '600'),
  'paidBy', jsonb_build_array(jsonb_build_object('member', ${uuidSql("a000", "g")}, 'minor', '600')),
  'split', jsonb_build_object(
    'mode', 'equal', 'among', jsonb_build_array(${uuidSql("b000", "g")}, ${uuidSql("c000", "g")})
  )
)`;

/**
 * Returns SQL that inserts one journal with this sequence number into every group. The rows match what a normal append
 * would write, including the digests, and each journal's postings are adjacent. It writes to the tables directly,
 * because the triggers would take most of the time and would check nothing new here.
 */
const insertJournalsSql = (sequence: number): string => `
  insert into journals
  select
    journal, of_group, ${sequence}, 'EXPENSE', key, journal, '2026-10-03', at, null, ${postingsPerJournal}, payload,
    journal_chain(before.chain_digest, payload, journal, ${sequence}, key, journal, at)
  from (
    select
      ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)} as journal,
      ${uuidSql("9000", "g")} as of_group,
      'expense:' || ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)} || ':v1' as key,
      timestamptz '2026-10-03 09:12:00+00' as at,
      sha256(convert_to(
        'EXPENSE|' || ${uuidSql("9000", "g")} || '|2026-10-03|-'
        || E'\\n' || ${uuidSql("a000", "g")} || ' EXPENSE_PAID EUR 600'
        || E'\\n' || ${uuidSql("b000", "g")} || ' EXPENSE_SHARE EUR -300'
        || E'\\n' || ${uuidSql("c000", "g")} || ' EXPENSE_SHARE EUR -300',
        'UTF8'
      )) as payload
    from generate_series(1, ${groupCount}) as g
  ) as made
  left join journals as before
    on before.group_id = made.of_group and before.sequence = ${sequence - 1};
  insert into postings
  select
    ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)}, line, ${postingsPerJournal}, ${uuidSql("9000", "g")},
    case line when 1 then ${uuidSql("a000", "g")} when 2 then ${uuidSql("b000", "g")} else ${uuidSql("c000", "g")} end,
    'EUR',
    case line when 1 then 'EXPENSE_PAID' else 'EXPENSE_SHARE' end,
    case line when 1 then 600 else -300 end
  from generate_series(1, ${groupCount}) as g, generate_series(1, ${postingsPerJournal}) as line
  order by g, line;
  insert into outbox (event_id, group_id, event_type, payload)
  select ${uuidSql("8000", `${(sequence - 1) * groupCount} + g`)}, ${uuidSql("9000", "g")}, 'expense.created',
    ${eventSql(uuidSql("8000", `${(sequence - 1) * groupCount} + g`))}
  from generate_series(1, ${groupCount}) as g`;

const withoutTriggers = (sql: string): string => `
  alter table journals disable trigger journals_sealed;
  alter table postings disable trigger postings_of_a_journal;
  ${sql};
  alter table journals enable always trigger journals_sealed;
  alter table postings enable always trigger postings_of_a_journal`;

const rebuildBalancesSql = (sequence: number): string => `
  truncate balances;
  insert into balances
  select group_id, member_id, currency, sum(amount_minor),
    ('01990000-0000-7000-8000-' || lpad(
      to_hex(${(sequence - 1) * groupCount} + ('x' || right(group_id::text, 12))::bit(48)::bigint), 12, '0'
    ))::uuid
  from postings
  group by group_id, member_id, currency`;

/** Grows every group from `from` to `to` journals, and recomputes the balances. */
export async function growLedger(pool: pg.Pool, from: number, to: number): Promise<void> {
  for (let sequence = from + 1; sequence <= to; sequence += 1)
    await pool.query(withoutTriggers(insertJournalsSql(sequence)));
  await pool.query(`${rebuildBalancesSql(to)}; analyze`);
}
