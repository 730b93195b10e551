-- %% cell 1
create table events (
  seq bigint generated always as identity primary key,
  body text not null
);
insert into events (body)
select 'delivered' from generate_series(1, 10000);

select max(seq) as last_seq,
  pg_relation_filenode('events') as file
from events \gset

insert into events (body) values ('waiting');

-- %% value 2
select to_char(count(*), 'FM999,999') from events where body = 'delivered'

-- %% cell 3
begin;
set local lock_timeout = '2s';
alter table events
  add column xid xid8 not null default '0';
alter table events
  alter column xid set default pg_current_xact_id();
commit;

-- %% cell 4
create index concurrently events_xid_seq
  on events (xid, seq);

-- %% cell 5
begin;
create table relay_cursor (
  xid xid8 not null, seq bigint not null
);
insert into relay_cursor values ('0', :last_seq);

create function next_events() returns setof events
language plpgsql as $$
declare
  last relay_cursor;
  event events;
begin
  select * into strict last from relay_cursor for update;
  for event in
    select * from events
    where (xid, seq) > (last.xid, last.seq)
      and xid < pg_snapshot_xmin(pg_current_snapshot())
    order by xid, seq limit 100
  loop
    last := row(event.xid, event.seq);
    return next event;
  end loop;
  update relay_cursor set xid = last.xid, seq = last.seq;
end $$;
commit;

-- %% cell 6
begin;
select seq, body from next_events();
-- Deliver the rows here.
commit;

-- %% cell 7
begin;
insert into events (body) values ('Ana');
\! psql -qc "insert into events (body) values ('Ben')"
\! psql -c "select seq, body from next_events()"
commit;

select seq, body from next_events();

-- %% cell 8
begin;
set local lock_timeout = '2s';
create function last_ended_xid() returns xid8
language plpgsql volatile as $$ begin
  return (pg_snapshot_xmax(pg_current_snapshot())
    ::text::bigint - 1)::text::xid8;
end $$;

alter table events alter column xid set default
  greatest(pg_current_xact_id(), last_ended_xid());
commit;

-- %% cell 9
begin;
select pg_current_xact_id() \gset
\! psql -qc "insert into events (body) values ('Ben')"
insert into events (body) values ('Ana');
commit;

select seq, body from next_events();
select pg_relation_filenode('events') <> :file
  as rewritten;

-- %% cell 10
insert into events (xid, body)
values ('4000000000', 'waiting');

select seq, body from next_events();

-- %% cell 11
begin;
lock table relay_cursor, events;
update events set xid = case
  when (xid, seq) > (select xid, seq from relay_cursor)
  then xid8 '1' else xid8 '0' end;
update relay_cursor set xid = '1', seq = 0;
commit;

-- %% cell 12
insert into events (body) values ('new');

select seq, body from next_events();
select seq, body from next_events();

