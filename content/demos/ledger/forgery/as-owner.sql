-- The same update as the owner of the tables, whom privileges do not restrict.
update postings set amount_minor = -1600
where member_id = '01a0beb0-01e8-763c-82c8-6ed8d643e7a5' and posting_kind = 'EXPENSE_SHARE'
  and journal_id = (select journal_id from journals where sequence = 3);
