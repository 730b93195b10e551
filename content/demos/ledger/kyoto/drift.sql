-- Asha says that her euro balance looks wrong, so someone with the owner's password edits it.
-- No trigger protects this table, because it is a projection that can be rebuilt at any time.
-- A wrong row in it is drift, which verify-ledger reports.
update balances
set amount_minor = -4200
where group_id = '01a0beaf-fe00-71dd-972d-1dfd7ed34037'
  and member_id = '01a0beb0-01e8-763c-82c8-6ed8d643e7a5'
  and currency = 'EUR';
