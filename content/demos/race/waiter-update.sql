-- race: with UPDATE, does a waiting writer have a transaction ID?
-- setup
create table groups (id int primary key, version int not null);
insert into groups values (1, 0);
create table seen (waiters_with_id bigint not null);

-- transaction expense
begin;
update groups set version = version + 1 where id = 1;
insert into seen select count(*) from pg_locks where locktype = 'transactionid' and granted and pg_backend_pid() = any (pg_blocking_pids(pid)) returning *;
commit;

-- transaction correction
begin;
update groups set version = version + 1 where id = 1;
commit;

-- rule: no writer has an ID while it waits
select waiters_with_id = 0 from seen;
