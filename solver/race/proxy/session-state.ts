import { hazardsIn } from "../run/hazards.ts";
import { bareText, kindOf } from "../run/sql-text.ts";
import { type Channel, noTransaction, type Transaction } from "./channel.ts";

/** Sets the race's default isolation level, unless the client, its role or its database has chosen one. */
export async function applyLevel(channel: Channel): Promise<void> {
  const { upstream, router } = channel;
  const level = router.level();
  if (channel.level === "own" || channel.level === level || upstream.state() !== "none") return;
  const own = channel.level === undefined ? await ownLevelOf(channel) : undefined;
  channel.level = own === undefined ? level : "own";
  if (own === undefined) await upstream.run(`set default_transaction_isolation = '${level}'`);
  else noteLevel(channel, own);
}

async function ownLevelOf({ upstream }: Channel): Promise<string | undefined> {
  const [answer] = await upstream.run(`select setting from pg_catalog.pg_settings
    where name = 'default_transaction_isolation' and source <> 'default'`);
  return "refused" in answer ? undefined : (answer.rows[0]?.[0] ?? undefined);
}

/** PostgreSQL treats READ UNCOMMITTED as READ COMMITTED. */
function noteLevel({ router }: Channel, level: string): void {
  router.ownLevels.add(level.toLowerCase().replace(/\W+/, " ").replace("uncommitted", "committed"));
}

/** Records the settings that a statement or a startup parameter may have changed. */
export function noteSettings(channel: Channel, text: string): void {
  if (!/timeout|isolation|reset|discard/i.test(text)) return;
  const bare = bareText(text);
  const level = namesLevel.exec(text)?.[1];
  if (level !== undefined) noteLevel(channel, level);
  // A timeout of 0 is none.
  for (const hazard of hazardsIn(
    text.replace(/\w+_timeout\W+(?:to\W+)?0(?![.\d])/gi, ""),
    new Map(),
  )) {
    if (hazard.endsWith("timeout")) channel.session.timeouts.add(hazard);
  }
  if (/\b(?:reset|discard)\s+(?:all|default_transaction_isolation)\b/.test(bare)) {
    channel.level = undefined;
  } else if (setsLevel.test(text)) channel.level = "own";
}

const namesLevel =
  /isolation\W+(?:level\W+|to\W+)?(read\W+\w*committed|repeatable\W+read|serializable)/i;

const setsLevel =
  /default_transaction_isolation\W+(?:to\W+)?(?:read|repeatable|serializable)|\bcharacteristics\b[^;]*\bisolation\b/i;

/** How a statement was run: `hidden` if no other call can notice it. */
export type Manner = "hidden" | "at once" | "in turn";

/** Updates what is known about the transaction after a statement. */
export function noteTransaction(channel: Channel, text: string, manner: Manner): void {
  const { transaction, upstream } = channel;
  channel.isUsed ||= manner !== "hidden";
  channel.hasTakenTurns ||= manner === "in turn";
  if (upstream.state() === "none") channel.transaction = noTransaction;
  else if (manner === "hidden" && upstream.state() === "open") {
    channel.transaction = afterHidden(transaction, text);
  } else {
    channel.transaction = {
      ...noTransaction,
      isImplicit: transaction.isImplicit,
      isUsed: true,
      hasTakenTurns: transaction.hasTakenTurns || manner === "in turn",
      hasSnapshot: transaction.hasSnapshot || kindOf(text) === "query",
    };
  }
}

/** Collects the statements that open a transaction, which the scheduler repeats in its first turn. */
function afterHidden(transaction: Transaction, text: string): Transaction {
  const bare = bareText(text);
  const opens = /(?:^|;)\s*(?:begin|start)\b/.test(bare);
  const { isUsed, opening = "" } = transaction;
  const opened = opens ? { ...transaction, isImplicit: false, begin: text } : transaction;
  if (isUsed) return { ...opened, begin: undefined };
  // A rollback undoes nothing of these, and some would fail a second time.
  if (!opens && /^(?:[\s(]*(?:select|with|values|table)|close|deallocate)\b[^;]*;?$/.test(bare))
    return opened;
  return { ...opened, opening: `${opening}\n;${text}` };
}

/** Returns whether the next query would take a snapshot that lasts for the whole transaction. */
export async function wouldFixSnapshot({ upstream, transaction }: Channel): Promise<boolean> {
  if (upstream.state() !== "open" || transaction.hasSnapshot) return false;
  const [answer] = await upstream.run("show transaction_isolation");
  return "refused" in answer || !answer.rows[0]?.[0]?.startsWith("read ");
}

/** Returns whether the session may hold an advisory lock that it took in this order. */
export async function holdsAdvisoryLock({ upstream, hasTakenTurns }: Channel): Promise<boolean> {
  if (!hasTakenTurns || upstream.isClosed()) return false;
  if (upstream.state() !== "none") return true;
  const [answer] = await upstream.run(
    "select from pg_catalog.pg_locks where locktype = 'advisory' and pid = pg_catalog.pg_backend_pid()",
  );
  return "refused" in answer || answer.rows.length > 0;
}

/**
 * Releases what the last order left in a session that has no transaction in use, and publishes its counts.
 * Prepared statements and settings stay, because the client relies on them.
 */
export async function resetSession(channel: Channel): Promise<void> {
  const { upstream, transaction, isUsed, hasTakenTurns, level, router } = channel;
  const isStale = level !== "own" && level !== undefined && level !== router.level();
  const { opening } = transaction;
  // A transaction that has taken no turn may still have locked constant tables.
  if (!isUsed && !isStale && opening === undefined) return;
  const texts = [
    ...(opening === undefined ? [] : ["rollback"]),
    ...(isStale ? [`set default_transaction_isolation = '${router.level()}'`] : []),
    `discard sequences; select pg_stat_force_next_flush()${hasTakenTurns ? ", pg_advisory_unlock_all()" : ""}`,
    ...(opening === undefined ? [] : [opening]),
  ];
  Object.assign(
    channel,
    { isUsed: false, hasTakenTurns: false },
    isStale && { level: router.level() },
  );
  // They are queued together, so that no statement of the client comes between them.
  await Promise.all(texts.map(upstream.run));
}
