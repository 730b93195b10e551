-- %% cell 1
create table events (
  seq bigint generated always as identity,
  xid xid8 not null default pg_current_xact_id(),
  body text not null
);
create index on events (xid, seq);

prepare poll as select xid, seq, body from events
where (xid, seq) > ($1, $2)
  and xid < pg_snapshot_xmin(pg_current_snapshot())
order by xid, seq limit 100;

-- %% cell 2
insert into events (body) values ('taxi');
execute poll('0', 0) \gset
insert into events (body) values ('lunch');
\echo :body
execute poll(:'xid', :seq) \gset
\echo :body

