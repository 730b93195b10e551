-- race: writers that insert their event before they lock the bill, and a relay that reads by position
-- setup
create table requests (id bigint generated always as identity, author text not null);
create table bill (amount int not null);
insert into bill values (30);
create function last_ended_xid() returns xid8
language plpgsql volatile as $$ begin
  return (pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1)::text::xid8;
end $$;
create table events (
  amount int not null,
  seq bigint generated always as identity,
  position xid8 not null
    default greatest(pg_current_xact_id(), last_ended_xid())
);

-- transaction ana
begin;
insert into requests (author) values ('ana') returning id;
insert into events (amount) values (40);
update bill set amount = 40;
commit;

-- transaction ben
begin;
insert into requests (author) values ('ben') returning id;
insert into events (amount) values (50);
update bill set amount = 50;
commit;

-- rule: the event that arrives last has the bill's amount
select (select amount from events order by position desc, seq desc limit 1) = (select amount from bill);
