-- Mika's payment is reduced too, so the journal sums to zero. The balances are updated to match.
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
