#variable_conflict use_column
declare
  yichus_keys text[];
  yichus_debits bigint[];
  yichus_credits bigint[];
  yichus_scope text[];
  yichus_names text[];
  yichus_new text[];
  yichus_before jsonb;
  yichus_after json;
  yichus_failed json;
  yichus_inserted text[];
  yichus_is_recorded boolean;
  yichus_had_misfit boolean;
  yichus_read json;
  yichus_preview json;
  yichus_forecast json;
  yichus_pg_exception_detail text;
  yichus_pg_exception_hint text;
  yichus_pg_exception_context text;
  yichus_schema_name text;
  yichus_table_name text;
  yichus_column_name text;
  yichus_pg_datatype_name text;
  yichus_constraint_name text;
  yichus_count int;
  yichus_result text;
  yichus_rows refcursor;
  yichus_reached int := 0;
  yichus_kept int := 0;
  yichus_undone json[] := '{}';
  yichus_balances jsonb[] := '{}';
  yichus_wait text := current_setting('lock_timeout');
begin
  for yichus_at in 0 .. cardinality(yichus_values) / 11 - 1 loop
    if yichus_at = 1 or (yichus_at = 0 and yichus_skips) then
      yichus_result := set_config('lock_timeout', '1', true);
    end if;
    yichus_keys := yichus_values[yichus_at * 11 + 5];
    yichus_debits := yichus_values[yichus_at * 11 + 6];
    yichus_credits := yichus_values[yichus_at * 11 + 7];
    yichus_scope := yichus_values[yichus_at * 11 + 8];
    yichus_names := yichus_values[yichus_at * 11 + 8];
    yichus_new := '{}';
    yichus_inserted := '{}';
    yichus_is_recorded := false;
    yichus_read := null;
    yichus_preview := null;
    yichus_after := null;
    yichus_failed := null;
    yichus_forecast := null;
    begin
      if yichus_at = 0 then
        select count(*), coalesce(jsonb_object_agg(key, balance) filter (where is_usable), '{}')
          into yichus_count, yichus_before
          from (
            select a."account"::text as key, a."balance"::text as balance, a."balance" is not null as is_usable
            from "shop"."accounts" as a where a."account" = any(yichus_scope::text[])
            order by a."account" for no key update
          ) as locked;
      end if;
      insert into "shop"."yichus_applied_accounts_balance" (id, operation, input)
        values (yichus_values[yichus_at * 11 + 1], yichus_values[yichus_at * 11 + 2], yichus_values[yichus_at * 11 + 3]);
      yichus_is_recorded := true;
      if cardinality(yichus_debits) = 0 then
        raise sqlstate 'YI002';
      end if;
      update "shop"."accounts" as a
        set "balance" = a."balance" + (coalesce(yichus_credits[array_position(yichus_names, a."account"::text collate "C")], 0) - coalesce(yichus_debits[array_position(yichus_names, a."account"::text collate "C")], 0))
        where a."account" = any(yichus_keys::text[])
        and a."balance" is not null
        and (a."balance" - yichus_debits[array_position(yichus_names, a."account"::text collate "C")] >= 0 or yichus_debits[array_position(yichus_names, a."account"::text collate "C")] is null);
      get diagnostics yichus_count = row_count;
      if yichus_count <> cardinality(yichus_keys) then
        perform from "shop"."accounts" as a where a."account" = any(yichus_keys::text[]) for no key update;
        raise sqlstate 'YI002';
      end if;
      with  admitted as (select (yichus_kept + 1)::integer as ordinal, (leg ->> 1)::text as operation_id, (leg ->> 2)::text as operation, (leg ->> 3)::jsonb as input, (leg ->> 4)::integer as leg, (leg ->> 5)::bigint as delta, (leg ->> 6)::bigint as balance_before, (leg ->> 7)::bigint as balance_after, (leg ->> 8)::text as "account" from (select leg from jsonb_array_elements(yichus_values[yichus_at * 11 + 4]::jsonb) as legs (leg) limit 2) as legs)
insert into history select operation_id from admitted where leg = 1
;
      yichus_kept := yichus_kept + 1;
    exception when others or assert_failure then
      if sqlstate = '55P03' then
        exit when yichus_at > 0 and not yichus_skips;
        yichus_skips := true;
      else
        if yichus_is_recorded then
          exit when yichus_kept > 0 and sqlstate in ('23505', '23P01');
          yichus_read := (select coalesce(json_agg(array[a."account"::text, a."balance"::text]), '[]') from "shop"."accounts" as a where a."account" = any(yichus_scope::text[]));
        end if;
      end if;
      get stacked diagnostics yichus_pg_exception_detail = pg_exception_detail;
      get stacked diagnostics yichus_pg_exception_hint = pg_exception_hint;
      get stacked diagnostics yichus_pg_exception_context = pg_exception_context;
      get stacked diagnostics yichus_schema_name = schema_name;
      get stacked diagnostics yichus_table_name = table_name;
      get stacked diagnostics yichus_column_name = column_name;
      get stacked diagnostics yichus_pg_datatype_name = pg_datatype_name;
      get stacked diagnostics yichus_constraint_name = constraint_name;
      yichus_undone := array_append(yichus_undone, json_build_array(
        yichus_at, yichus_is_recorded, yichus_read, yichus_preview, yichus_after, yichus_failed, yichus_forecast, sqlstate, sqlerrm,
        yichus_pg_exception_detail, yichus_pg_exception_hint, yichus_pg_exception_context, yichus_schema_name, yichus_table_name, yichus_column_name, yichus_pg_datatype_name, yichus_constraint_name));
    end;
    yichus_reached := yichus_at + 1;
  end loop;
  yichus_result := set_config('lock_timeout', yichus_wait, true);
  yichus_result := json_build_array(yichus_reached, yichus_undone, yichus_balances);
  return yichus_result;
end
