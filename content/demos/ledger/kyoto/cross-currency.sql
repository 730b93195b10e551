-- An import script that runs with the owner's password. It sums the postings of a journal before
-- it writes them, and gets 500 - 500 = 0. But it ignores the currencies:
-- 500 paise are not 500 yen.

-- The database would reject the journal at COMMIT, so the script disables that trigger.
alter table journals disable trigger journals_sealed;

insert into journals (
  journal_id, group_id, sequence, kind, idempotency_key, event_id, event_date, recorded_at,
  line_count, payload_digest, chain_digest
)
select
  '01a17000-0000-7000-8000-000000000001',
  '01a0beaf-fe00-71dd-972d-1dfd7ed34037',
  max(sequence) + 1,
  'SETTLEMENT',
  'settlement:01a17000-0000-7000-8000-000000000002',
  '01a17000-0000-7000-8000-000000000003',
  '2026-10-25',
  '2026-10-25 09:00:00+00',
  2,
  -- The digests are placeholders of the right length.
  sha256('import'),
  sha256('import')
from journals;

-- Jonas pays five rupees, and Mika receives five hundred yen.
insert into postings (
  journal_id, line, line_count, group_id, member_id, currency, posting_kind, amount_minor
)
values
  (
    '01a17000-0000-7000-8000-000000000001', 1, 2, '01a0beaf-fe00-71dd-972d-1dfd7ed34037',
    '01a0beb0-05d0-7159-bd81-5b7030e1551a', 'INR', 'SETTLE_PAY', 500
  ),
  (
    '01a17000-0000-7000-8000-000000000001', 2, 2, '01a0beaf-fe00-71dd-972d-1dfd7ed34037',
    '01a0beb0-09b8-7011-b5c7-2b2b95fcf387', 'JPY', 'SETTLE_RECEIVE', -500
  );

-- The script updates the balances too, so they still match the postings.
update balances as b
set amount_minor = b.amount_minor + p.amount_minor, last_journal_id = p.journal_id
from postings as p
where p.journal_id = '01a17000-0000-7000-8000-000000000001'
  and b.group_id = p.group_id
  and b.member_id = p.member_id
  and b.currency = p.currency;

-- Finally, it enables the trigger again.
alter table journals enable always trigger journals_sealed;
