-- Asha owes 16,000 yen for the ryokan, the third journal, and would rather owe 1,600.
-- She tries the application's role.
set local role ledger_app;
update postings set amount_minor = -1600
where member_id = '01a0beb0-01e8-763c-82c8-6ed8d643e7a5' and posting_kind = 'EXPENSE_SHARE'
  and journal_id = (select journal_id from journals where sequence = 3);
