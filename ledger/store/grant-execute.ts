import { LEDGER_ROLE_QUERY } from "./app-role.ts";
import type { Session } from "./database.ts";
import { getText } from "./row.ts";

/** The ledger's functions, except those of triggers, which need no privilege. The schema may have others too. */
const FUNCTIONS = [
  "append_journal(uuid, uuid, uuid, text, text, text, timestamptz, uuid, uuid[], text[], text[], bigint[])",
  "append_journals(uuid[], uuid[], uuid[], text[], text[], text[], timestamptz[], uuid[], integer[], integer[], integer[], uuid[], text[], text[], bigint[])",
  "balance_after(uuid, text, bigint, numeric)",
  "current_cluster()",
  "current_relay_epoch()",
  "is_restoring()",
  "journal_chain(bytea, bytea, uuid, bigint, text, uuid, timestamptz)",
  "journal_payload(text, uuid, text, uuid, uuid[], text[], text[], bigint[])",
  "last_ended_xid()",
  "lock_group(uuid)",
  "place_in_subject(text, jsonb)",
  "refuse_balance(uuid, text, numeric)",
];

/** Selects the missing grants that this connection can make. */
const missingGrantsQuery = `
  select format('grant execute on function %s to %s', p.oid::regprocedure, app.role) as statement
  from (${LEDGER_ROLE_QUERY}) as app, pg_proc as p
  where p.oid = any (array(select to_regprocedure(name) from unnest($1::text[]) as name))
    and not has_function_privilege(app.role, p.oid, 'execute')
    and pg_has_role(p.proowner, 'usage')
    and not current_setting('transaction_read_only')::boolean`;

/** Lets the application's role call the ledger's functions. The migrations assume that `public` may. */
export async function grantMissingExecute(session: Session): Promise<void> {
  const rows = await session.query(missingGrantsQuery, [FUNCTIONS]);
  for (const row of rows) await session.script(getText(row, "statement"));
}
