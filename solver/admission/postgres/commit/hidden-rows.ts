import { assignsBalance } from "../inspect/balance-writes.ts";
import { type Changes, findChanges } from "../inspect/changes.ts";
import { findBalanceWriter, listFamily } from "../inspect/hidden-writes.ts";
import { findTriggerEffects } from "../inspect/trigger-effects.ts";
import type { QuerySession } from "../session.ts";
import { quoteIdentifier } from "../table/catalog.ts";
import { findFilteredTables, readLockedReach } from "../table/reach.ts";
import { mentions, traceCode } from "../table/user-code.ts";
import type { Transaction } from "./transaction.ts";

// Under row-level security, a scan sees only the rows that the role may. Code with the same rights and settings can update no
// others. The server's count cannot tell a hidden update from a second update of a visible row, so the code decides.

/** Captures the name in `set_config('NAME', …)`, or nothing if it is computed. */
const setConfigPattern = /\bset_config"?\s*\(\s*(?:'+([\w.]+)'+\s*(?:::text\s*)?,)?/gi;

/** Captures the name in a `set` command or clause. Only the name of a custom setting has a dot. */
const setPattern =
  /\b(?:re)?set\s+(?:local\s+|session\s+)?("?\w+"?\.[\w".]+|(?:role|authorization|all)\b(?!\s*=)|row_security\b)/gi;

/** Describes code that may have changed the balance of a row that row-level security hides, if the transaction may have run any. */
export async function findHiddenRowWriter(transaction: Transaction): Promise<string | undefined> {
  const { session, target, dependencies, tally } = transaction;
  const [oid = ""] = dependencies.countedTables;
  if ((await findFilteredTables(session, { relations: [oid], functions: [] })).length === 0)
    return undefined;
  const { written, views } = await readLockedReach(session);
  const statements = target.userWrites?.statements.map(({ sql }) => sql) ?? [];
  const sql = [...statements, ...tally.callbackSql, views].join("\n;");
  const changes = await findChanges(session, [oid], [{ label: "your SQL", sql, written }], sql);
  const balance = { oid, name: target.table.balance.name, createsRows: false };
  const effects = await findTriggerEffects(session, balance, changes);
  // `set_config` makes a function opaque, but assigns no balance.
  const findWriter = (reached: Changes) =>
    findBalanceWriter(
      balance,
      { ...reached, tables: listFamily(changes, oid), opaque: reached.unreadable },
      effects,
    );
  const changesVisibility = await createSettingsTest(session, oid);
  if (changesVisibility(sql)) return findWriter(changes);
  for (const { name, definition, isDefiner } of changes.functions) {
    const label = `the function ${quoteIdentifier(name)}`;
    const describe = (writer: string, link: string) =>
      writer === label ? label : `${writer}, ${link} ${label},`;
    // A setting outlasts the function that changes it, and other rights do not.
    const laterWriter = changesVisibility(definition) ? findWriter(changes) : undefined;
    if (laterWriter !== undefined) return describe(laterWriter, "after");
    if (!isDefiner) continue;
    const call = `${changes.functions.map(({ schema }) => schema ?? "").join(" ")} ${quoteIdentifier(name)}()`;
    const innerWriter = findWriter(await findChanges(session, [], [], call));
    if (innerWriter !== undefined) return describe(innerWriter, "reached through");
  }
  return findViewWriter(changes, balance.name);
}

/** Returns a test for SQL that changes the role, or a setting that the table's policies may read. */
async function createSettingsTest(session: QuerySession, oid: string) {
  const [rows = []] = await session({
    text: "select pg_get_expr(polqual, polrelid) from pg_policy where polrelid = $1::oid",
    values: [oid],
  });
  const policies = rows.flat().join("\n");
  const { functions, unreadable } = await traceCode(session, policies);
  const code = [policies, ...functions.map(({ definition }) => definition)].join("\n");
  // Behind a table or a view, a policy may read any setting.
  const readsAny =
    unreadable !== undefined || /\bfrom\b|\bcurrent_setting\s*\(\s*[^'\s]/i.test(code);
  const matters = (name: string | undefined) =>
    name === undefined ||
    readsAny ||
    /^(?:role|all|row_security|(?:session_)?authorization)$/i.test(name) ||
    mentions(code, name.replaceAll('"', ""));
  return (sql: string) =>
    [...sql.matchAll(setConfigPattern), ...sql.matchAll(setPattern)].some(([, name]) =>
      matters(name),
    );
}

/** Finds an assignment of the balance through a view, which has the rights of its owner. */
function findViewWriter({ tables, writers }: Changes, balanceName: string): string | undefined {
  const view = tables.find(({ isRedirected, schema, ownName }) => {
    const column = { schema, name: ownName, balance: { name: balanceName } };
    return isRedirected && writers.some(({ sql }) => assignsBalance(column, sql));
  });
  return view && `a write to ${view.name}`;
}
