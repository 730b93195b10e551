-- A clean-up job deletes one member's balance by mistake. A check that compared only the existing
-- rows would not notice.
delete from balances
where group_id = '01a0beaf-fe00-71dd-972d-1dfd7ed34037'
  and member_id = '01a0beb0-09b8-7011-b5c7-2b2b95fcf387'
  and currency = 'JPY';
