import { findChanges, type Writer } from "../inspect/changes.ts";
import { findBalanceWriter } from "../inspect/hidden-writes.ts";
import { findTriggerEffects } from "../inspect/trigger-effects.ts";
import { quoteIdentifier } from "../table/catalog.ts";
import { type InspectedObjects, readCatalogVersion } from "../table/catalog-version.ts";
import { readLockedReach } from "../table/reach.ts";
import { hidesNames } from "../table/user-code.ts";
import type { Dependencies } from "./dependencies.ts";
import type { Transaction } from "./transaction.ts";

// A callback often updates another column of the balance table, and a scan of that table for each batch would be slow.
// Once the callback has run, its SQL and the transaction's locks are known, so it can be inspected like the writes.

type Finding = {
  readonly balanceWriter: string | undefined;
  readonly objects: InspectedObjects;
  readonly version: string | null | undefined;
};

/** The most findings that are kept. A callback whose SQL keeps changing is inspected in each batch. */
const findingsMax = 100;

const label = "the write callback";

const searchPathPattern = /\b(?:search_path|set\s+(?:(?:local|session)\s+)?schema)\b/i;

const schemasSql =
  "select nspname::text from pg_namespace where nspname !~ '^pg_(toast|temp)' order by 1";

/** The findings by the callback's SQL and the tables that it has written. */
const findings = new WeakMap<Dependencies, Map<string, Finding>>();

/** Describes code that the transaction may have run, and that cannot be read or assigns a balance, if there is any. */
export async function findSuspectCode(transaction: Transaction): Promise<string | undefined> {
  const { session, dependencies, tally } = transaction;
  if (dependencies.reach.balanceWriter !== undefined) return dependencies.reach.balanceWriter;
  const { written, views } = await readLockedReach(session);
  const sql = [...tally.callbackSql, views].join("\n;");
  if ([...tally.callbackSql, views].some(hidesNames)) return label;
  const known = findings.get(dependencies) ?? new Map<string, Finding>();
  findings.set(dependencies, known);
  // A name may have resolved in any schema. The inspection searches those that its text mentions.
  const [schemas = []] = searchPathPattern.test(sql) ? await session({ text: schemasSql }) : [];
  const text = [sql, ...schemas.map(([name]) => quoteIdentifier(name ?? ""))].join("\n;");
  const subject = `${written.join()} ${text}`;
  let finding = known.get(subject);
  const [version] = finding ? await session(readCatalogVersion(finding.objects)) : [];
  if (finding === undefined || version?.[0]?.[0] !== finding.version) {
    finding = await inspectCallback(transaction, {
      label,
      sql: text,
      written,
    });
    if (known.size >= findingsMax) known.clear();
    known.set(subject, finding);
  }
  return finding.balanceWriter;
}

async function inspectCallback(
  { session, target: { table }, dependencies }: Transaction,
  callback: Writer,
): Promise<Finding> {
  const [oid = ""] = dependencies.countedTables;
  const balance = { oid, name: table.balance.name, createsRows: false };
  const changes = await findChanges(session, [oid], [callback], callback.sql);
  const effects = await findTriggerEffects(session, balance, changes);
  const objects = {
    ...dependencies.catalog,
    relations: changes.tables.map((each) => each.oid),
    functions: changes.functions.map((each) => each.oid),
  };
  const [version] = await session(readCatalogVersion(objects));
  const balanceWriter = findBalanceWriter(balance, changes, effects);
  return { balanceWriter, objects, version: version?.[0]?.[0] };
}
