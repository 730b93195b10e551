-- Events that were copied from another server can have positions that this server's counter has not reached. A new
-- event would sort before them, so it gets no position until `evenly relay rebase` has started the next epoch.
--
-- Every insert calls this function, except those of a dump or a restore, whose rows bring their own positions.
-- Replacing it locks no table.
create or replace function last_ended_xid() returns xid8
language plpgsql
volatile
set search_path from current
set enable_seqscan = off
as $$
begin
  -- A logical replica gets migration 0018 first. The rows that it copies until then keep their position.
  if current_setting('session_replication_role') = 'replica' then
    return '0';
  end if;
  -- Serializable writers would abort each other over this read. It passes over every uncommitted row of a newer
  -- transaction, so each transaction makes it only once.
  if current_setting('transaction_isolation') <> 'serializable'
    and current_setting('evenly.order_checked', true) is distinct from pg_current_xact_id()::text
  then
    -- A row from this server is visible only if its transaction has ended, or is this one.
    perform from outbox
    where epoch = (select max(epoch) from relay_epochs)
      and greatest(inserted_xid, after_xid) >= pg_snapshot_xmax(pg_current_snapshot())
      and greatest(inserted_xid, after_xid) > pg_current_xact_id()
    order by greatest(inserted_xid, after_xid)
    limit 1;
    if found then
      raise 'the ledger was copied from another server, so a new event would overtake older ones: ask its owner to run `evenly relay rebase`'
        using errcode = 'LG003';
    end if;
    perform set_config('evenly.order_checked', pg_current_xact_id()::text, true);
  end if;
  return (pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1)::text::xid8;
end
$$;
