-- Asha owes 18,000 yen for the ryokan, and would rather owe 1,800. She tries the application's role.
set local role ledger_app;
update postings set amount_minor = -1800
where member_id = '01a0beb0-01e8-763c-82c8-6ed8d643e7a5' and posting_kind = 'EXPENSE_SHARE';
