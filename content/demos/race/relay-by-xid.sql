-- race: the writers of relay-by-number.sql, and a relay that reads below the watermark
-- setup
create table events (seq bigint generated always as identity, name text not null, inserted_xid xid8 not null default pg_current_xact_id());
create table delivered (place bigint generated always as identity, seq bigint not null);

-- transaction asha
begin;
insert into events (name) values ('asha paid') returning seq;
commit;

-- transaction ben
begin;
insert into events (name) values ('ben paid') returning seq;
commit;

-- transaction relay
insert into delivered (seq) select seq from events where inserted_xid > all (select inserted_xid from delivered join events using (seq)) and inserted_xid < pg_snapshot_xmin(pg_current_snapshot()) order by inserted_xid returning seq;
insert into delivered (seq) select seq from events where inserted_xid > all (select inserted_xid from delivered join events using (seq)) and inserted_xid < pg_snapshot_xmin(pg_current_snapshot()) order by inserted_xid returning seq;

-- rule: no event is skipped
select count(*) = 0 from events where seq < (select max(seq) from delivered) and seq not in (select seq from delivered);
