import { ownAdvisoryLocksSql } from "../../database/locks.ts";
import { isCommand } from "../../sql/command.ts";
import { describeStatement } from "../../sql/describe.ts";
import { findSettingChanges, normalizeLevel } from "../../sql/settings.ts";
import { noTransaction, type ProxyChannel, type TransactionState } from "./proxy-state.ts";
import type { UpstreamConnection } from "./upstream.ts";

const clientLevelSql = `select setting from pg_catalog.pg_settings
    where name = 'default_transaction_isolation' and source <> 'default'`;

/** Sets the race's default isolation level, unless the client, its role or its database has chosen one. */
export async function applyLevel(channel: ProxyChannel): Promise<void> {
  const { upstream, proxy } = channel;
  const { level } = proxy;
  if (channel.level === "client-defined" || channel.level === level || upstream.state() !== "none")
    return;
  const clientLevel =
    channel.level === undefined ? await readValue(upstream, clientLevelSql) : undefined;
  channel.level = clientLevel === undefined ? level : "client-defined";
  if (clientLevel === undefined)
    await upstream.run(`set default_transaction_isolation = '${level}'`);
  else {
    channel.sessionLevel = normalizeLevel(clientLevel);
    proxy.clientLevels.add(channel.sessionLevel);
  }
}

/** Records the settings that a statement or a startup parameter may have changed. */
export function recordSettings(
  channel: ProxyChannel,
  text: string,
  values: readonly unknown[] = [],
): void {
  const { namedLevel, defaultLevel, timeouts } = findSettingChanges(text, values);
  if (namedLevel !== undefined) channel.proxy.clientLevels.add(namedLevel);
  for (const timeout of timeouts) channel.session.timeouts.add(timeout);
  if (defaultLevel === "reset") channel.level = undefined;
  if (defaultLevel === "set") channel.level = "client-defined";
  if (defaultLevel !== undefined)
    channel.sessionLevel = defaultLevel === "set" ? namedLevel : undefined;
}

/** Records a statement that changes a setting, so that a copy of the connection can repeat it. */
export function recordSetup({ setup: { settings } }: ProxyChannel, text: string): void {
  const { commands, names } = describeStatement(text);
  const isSetting = commands.some((command) => isCommand(command, "set", "reset", "discard all"));
  if (!isSetting && !names.includes("set_config")) return;
  settings.delete(text);
  settings.add(text);
}

/**
 * How a statement was run: `invisible` if no other call can notice it, `unscheduled` if it is visible but ran
 * immediately, and `scheduled` if it ran as a scheduled step.
 */
export type ExecutionMode = "invisible" | "unscheduled" | "scheduled";

/** Updates what is known about the transaction after a statement. */
export function recordTransactionState(
  channel: ProxyChannel,
  text: string,
  mode: ExecutionMode,
): void {
  const { transaction, upstream } = channel;
  channel.isUsed ||= mode !== "invisible";
  channel.hasTakenSteps ||= mode === "scheduled";
  if (upstream.state() === "none") channel.transaction = noTransaction;
  else if (mode === "invisible" && upstream.state() === "open") {
    channel.transaction = applyInvisibleStatement(transaction, text);
  } else {
    channel.transaction = {
      ...noTransaction,
      isImplicit: transaction.isImplicit,
      isUsed: true,
      hasTakenSteps: transaction.hasTakenSteps || mode === "scheduled",
      hasSnapshot: transaction.hasSnapshot || describeStatement(text).kind === "query",
    };
  }
}

/** Collects the statements that open a transaction, which the scheduler repeats in its first step. */
function applyInvisibleStatement(transaction: TransactionState, text: string): TransactionState {
  const { command, commands } = describeStatement(text);
  const { isUsed, openingSql = "" } = transaction;
  const nextTransaction = commands.includes("begin")
    ? { ...transaction, isImplicit: false, begin: text }
    : transaction;
  if (isUsed) return { ...nextTransaction, begin: undefined };
  // A rollback does not undo these statements, and some would fail a second time.
  if (isCommand(command, "select", "close", "deallocate")) return nextTransaction;
  return { ...nextTransaction, openingSql: `${openingSql}\n;${text}` };
}

/** Returns whether the next query would take a snapshot that lasts for the whole transaction. */
export async function wouldTakeTransactionSnapshot(channel: ProxyChannel): Promise<boolean> {
  const { upstream, transaction } = channel;
  if (upstream.state() !== "open" || transaction.hasSnapshot) return false;
  return !(await readValue(upstream, "show transaction_isolation"))?.startsWith("read ");
}

/** Returns whether the session may hold an advisory lock that it took in this interleaving. */
export async function holdsAdvisoryLock(channel: ProxyChannel): Promise<boolean> {
  const { upstream, hasTakenSteps } = channel;
  if (!hasTakenSteps || upstream.isClosed()) return false;
  if (upstream.state() !== "none") return true;
  const [response] = await upstream.run(ownAdvisoryLocksSql);
  return "refused" in response || response.rows.length > 0;
}

/**
 * Releases what the previous interleaving left in a session, which must have no transaction in use, and flushes the
 * session's write statistics. Prepared statements and settings are kept, because the client relies on them.
 */
export async function resetSession(channel: ProxyChannel): Promise<void> {
  const { upstream, transaction, isUsed, hasTakenSteps, level, proxy } = channel;
  const isStale = level !== "client-defined" && level !== undefined && level !== proxy.level;
  const { openingSql } = transaction;
  // A transaction that has taken no step may still have locked constant tables.
  if (!isUsed && !isStale && openingSql === undefined) return;
  const texts = [
    ...(openingSql === undefined ? [] : ["rollback"]),
    ...(isStale ? [`set default_transaction_isolation = '${proxy.level}'`] : []),
    `discard sequences; select pg_stat_force_next_flush()${hasTakenSteps ? ", pg_advisory_unlock_all()" : ""}`,
    ...(openingSql === undefined ? [] : [openingSql]),
  ];
  Object.assign(channel, { isUsed: false, hasTakenSteps: false });
  if (isStale) channel.level = proxy.level;
  // They are queued together, so that no statement of the client comes between them.
  await Promise.all(texts.map(upstream.run));
}

async function readValue(upstream: UpstreamConnection, text: string): Promise<string | undefined> {
  const [response] = await upstream.run(text);
  return "refused" in response ? undefined : (response.rows[0]?.[0] ?? undefined);
}
