-- The same forgery, after which the bill's event is rewritten to match, and every digest is recomputed
-- with the ledger's own formulas.
alter table postings disable trigger postings_append_only;
update postings set amount_minor = -1600
where member_id = '01a0beb0-01e8-763c-82c8-6ed8d643e7a5' and posting_kind = 'EXPENSE_SHARE'
  and journal_id = (select journal_id from journals where sequence = 3);
update postings set amount_minor = amount_minor - 14400
where member_id = '01a0beb0-09b8-7011-b5c7-2b2b95fcf387' and posting_kind = 'EXPENSE_PAID'
  and journal_id = (select journal_id from journals where sequence = 3);
alter table postings enable always trigger postings_append_only;

update balances set amount_minor = amount_minor + 14400
where member_id = '01a0beb0-01e8-763c-82c8-6ed8d643e7a5' and currency = 'JPY';
update balances set amount_minor = amount_minor - 14400
where member_id = '01a0beb0-09b8-7011-b5c7-2b2b95fcf387' and currency = 'JPY';

-- The verifier compares each journal with its event, which still has the true amounts.
alter table outbox disable trigger outbox_append_only;
update outbox set payload = payload || '{
  "total": { "currency": "JPY", "minor": "33600" },
  "paidBy": [{ "member": "01a0beb0-09b8-7011-b5c7-2b2b95fcf387", "minor": "33600" }],
  "split": { "mode": "exact", "amounts": [
    { "member": "01a0beb0-01e8-763c-82c8-6ed8d643e7a5", "minor": "1600" },
    { "member": "01a0beb0-05d0-7159-bd81-5b7030e1551a", "minor": "16000" },
    { "member": "01a0beb0-09b8-7011-b5c7-2b2b95fcf387", "minor": "16000" }
  ] }
}'
where event_id = (select event_id from journals where sequence = 3);
alter table outbox enable always trigger outbox_append_only;

-- The application's record of the expense is the last copy of the true amounts.
alter table expense_versions disable trigger expense_versions_append_only;
update expense_versions as v
set amount_minor = 33600, paid_by = o.payload -> 'paidBy', split = o.payload -> 'split'
from outbox as o
where o.event_id = v.event_id and v.event_id = (select event_id from journals where sequence = 3);
alter table expense_versions enable always trigger expense_versions_append_only;

alter table journals disable trigger journals_append_only;
update journals as j
set payload_digest = sha256(convert_to(
  concat_ws('|', j.kind, j.group_id, j.event_date, coalesce(j.reverses::text, '-')) || (
    select string_agg(
      E'\n' || member_id || ' ' || posting_kind || ' ' || currency || ' ' || amount_minor, '' order by line
    )
    from postings as p where p.journal_id = j.journal_id
  ),
  'UTF8'
));
do $$
declare j record; before bytea;
begin
  for j in select * from journals order by sequence loop
    before := journal_chain(
      before, j.payload_digest, j.journal_id, j.sequence, j.idempotency_key, j.event_id, j.recorded_at
    );
    update journals set chain_digest = before where journal_id = j.journal_id;
  end loop;
end $$;
alter table journals enable always trigger journals_append_only;
