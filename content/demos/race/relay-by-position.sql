-- race: the same edits, and a relay that reads by position
-- setup
create table requests (id bigint generated always as identity, author text not null);
create table bill (version int not null, amount int not null);
insert into bill values (0, 30);
-- PL/pgSQL takes a new snapshot, after any wait for a lock. A SQL function would be inlined, and use the old one.
create function last_ended_xid() returns xid8
language plpgsql volatile as $$ begin
  return (pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1)::text::xid8;
end $$;
create table events (
  version int not null, amount int not null,
  seq bigint generated always as identity,
  position xid8 not null
    default greatest(pg_current_xact_id(), last_ended_xid())
);
create table delivered (place bigint generated always as identity, version int not null, amount int not null);
-- Waits for the bill's row, changes it, and writes the event.
create function edit(new_amount int) returns int language sql as $$
  with edited as (update bill set version = version + 1, amount = new_amount returning *)
  insert into events (version, amount) select * from edited returning amount $$;
-- What the next poll finds. The relay and the rule both read it.
create view pending as
  select version, amount from events
  where (position, seq) > all (select position, seq from delivered join events using (version))
    and position < pg_snapshot_xmin(pg_current_snapshot())
  order by position, seq;

-- transaction ana
begin;
insert into requests (author) values ('ana') returning id;
select edit(40);
commit;

-- transaction ben
begin;
insert into requests (author) values ('ben') returning id;
select edit(50);
commit;

-- transaction relay
insert into delivered (version, amount) select * from pending returning amount;

-- rule: after one more poll, both edits have arrived in the order in which they were made
select array(select version from delivered order by place) || array(select version from pending) = '{1,2}';
