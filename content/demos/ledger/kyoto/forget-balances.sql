-- Deletes all balances. They are only the sums of the postings.
delete from balances;
