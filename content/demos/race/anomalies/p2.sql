-- race: non-repeatable read (P2)
-- setup
create table test (id int primary key, value int not null);
insert into test values (1, 10), (2, 20);

-- transaction t1
begin;
select value as a from test where id = 1;
select value as b from test where id = 1;
commit;

-- transaction t2
begin;
update test set value = 11 where id = 1;
commit;

-- rule: both reads return the same value
select /*t1.a*/10 = /*t1.b*/10;
