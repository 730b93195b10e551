-- race: a verifier that compares a balance with its postings during an append
-- setup
create table postings (member text not null, amount bigint not null);
create table balances (member text primary key, amount bigint not null);
insert into postings values ('Mika', 500);
insert into balances values ('Mika', 500);

-- transaction verifier
begin;
select sum(amount) as computed from postings where member = 'Mika';
select amount as projected from balances where member = 'Mika';
commit;

-- transaction append
begin;
insert into postings values ('Mika', 300);
update balances set amount = amount + 300 where member = 'Mika';
commit;

-- rule: the verifier reports no drift in a healthy ledger
select /*verifier.computed*/500 = /*verifier.projected*/500;
