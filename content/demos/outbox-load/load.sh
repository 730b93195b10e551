#!/bin/sh
# Counts the events that an outbox would deliver out of order, for each way to lock a group, and writes load.json.
# It counts for a relay that sorts by transaction ID, and for one that sorts by position and sequence number.
# It needs psql, pgbench and an empty database, which PGHOST and PGDATABASE name.
set -eu

events=2000

sql() { psql --no-psqlrc --quiet --set ON_ERROR_STOP=1 "$@"; }

sql <<'SQL'
create table groups (id int primary key, version int not null);
insert into groups values (1, 0);
create function last_ended_xid() returns xid8 language plpgsql volatile as $$
  begin return (pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1)::text::xid8; end $$;
create table events (
  seq bigint generated always as identity,
  xid xid8 not null default pg_current_xact_id(),
  position xid8 not null default greatest(pg_current_xact_id(), last_ended_xid())
);
create table counts (
  place int generated always as identity, lock text, clients int, events int, reordered int, reordered_by_position int
);
SQL

# Takes a lock's name and its statements. Each writer inserts while it has the lock, so seq is the order of commits.
measure() {
  for clients in 2 8; do
    pgbench --no-vacuum --client "$clients" --transactions $((events / clients)) --file - >/dev/null <<SQL
begin;
$2
insert into events default values;
commit;
SQL
    sql --set lock="$1" --set clients="$clients" <<'SQL'
insert into counts (lock, clients, events, reordered, reordered_by_position)
select :'lock', :clients, count(*),
  count(*) filter (where xid < previous_xid), count(*) filter (where position < previous_position)
from (
  select xid, position, lag(xid) over commits as previous_xid, lag(position) over commits as previous_position
  from events window commits as (order by seq)
) as pairs;
truncate events;
vacuum groups;
SQL
  done
}

select_for_update='select id from groups where id = 1 for update;'
update='update groups set version = version + 1 where id = 1;'

measure 'advisory' 'select pg_advisory_xact_lock(1);'
measure 'for update' "$select_for_update"
measure 'update' "$update"
measure 'for update; update' "$select_for_update $update"

sql <<'SQL'
select lock, clients, events, reordered, reordered_by_position from counts order by place;

select jsonb_pretty(jsonb_build_object(
  'postgres', split_part(current_setting('server_version'), ' ', 1),
  'fsync', current_setting('fsync'),
  'events', min(least(two.events, eight.events)),
  'reordered', jsonb_agg(
    jsonb_build_object(
      'lock', lock, 'twoClients', two.reordered, 'eightClients', eight.reordered,
      'twoClientsByPosition', two.reordered_by_position, 'eightClientsByPosition', eight.reordered_by_position
    ) order by two.place
  )
))
from counts as two join counts as eight using (lock)
where two.clients = 2 and eight.clients = 8
\g (format=unaligned tuples_only) load.json
SQL
