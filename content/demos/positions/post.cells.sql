-- %% cell 1
create table events (
  seq bigint generated always as identity,
  xid xid8 not null default pg_current_xact_id(),
  body text not null
);
create index on events (xid, seq);

insert into events (body)
select 'delivered' from generate_series(1, 10000);
analyze events;

select xid as last_xid, seq as last_seq,
  pg_relation_filenode('events') as file
from events order by xid desc, seq desc limit 1 \gset

-- %% value 2
select to_char(count(*), 'FM999,999') from events

-- %% cell 3
create function last_ended_xid() returns xid8
language plpgsql volatile as $$ begin
  return (pg_snapshot_xmax(pg_current_snapshot())
    ::text::bigint - 1)::text::xid8;
end $$;

-- %% cell 4
begin;
alter table events add column position xid8 not null
  default greatest(pg_current_xact_id(), last_ended_xid());

select pg_relation_filenode('events') <> :file as rewritten,
  count(*) as repeated
from events where (position, seq) > (:'last_xid', :last_seq);
rollback;

-- %% cell 5
begin;
set local lock_timeout = '2s';
alter table events alter column xid
  set default greatest(pg_current_xact_id(), last_ended_xid());
commit;

select pg_relation_filenode('events') <> :file as rewritten,
  count(*) as repeated
from events where (xid, seq) > (:'last_xid', :last_seq);

-- %% cell 6
begin;
select pg_current_xact_id() \gset
\! psql -c "insert into events (body) values ('Ben')"
insert into events (body) values ('Ana');
commit;

prepare poll as select seq, body from events
where (xid, seq) > ($1, $2)
  and xid < pg_snapshot_xmin(pg_current_snapshot())
order by xid, seq limit 100;

execute poll(:'last_xid', :last_seq);

-- %% cell 7
set plan_cache_mode = force_generic_plan;
explain (costs off) execute poll(:'last_xid', :last_seq);

