import type { Delivery, Reply } from "../run/session.ts";
import { bareText, kindOf } from "../run/sql-text.ts";
import { implicitText } from "../run/take-turn.ts";
import { WireError } from "./answers.ts";
import { type Channel, noTransaction } from "./channel.ts";
import { errorResponse, isError, typeOf } from "./messages.ts";
import {
  applyLevel,
  holdsAdvisoryLock,
  noteSettings,
  noteTransaction,
  wouldFixSnapshot,
} from "./session-state.ts";
import type { Action, Unit } from "./units.ts";

// The server gets a Sync after every unit, so that the state of the transaction is always known. Where that would
// commit a part of a pipeline, the proxy opens a transaction block and commits it at the client's own Sync.

/** The messages for the client. */
type Heard = readonly Buffer[];

const cancelled = errorResponse("ERROR", "57014", "yichus race has ended this interleaving");

/** The texts that stand for the steps of a cursor. Their kind is `other`, so they are never swapped. */
const labels: Readonly<Partial<Record<Action["step"], (text: string) => string>>> = {
  prepare: (text) => `prepare statement as ${text}`,
  bind: (text) => `declare cursor for ${text}`,
  fetch: () => "fetch from cursor",
};

/** Runs a client's unit, at once if no other call can notice it, and otherwise in a turn. */
export async function perform(channel: Channel, action: Action, end: Unit["end"]): Promise<Heard> {
  const { upstream } = channel;
  const { step, text, values } = action;
  await applyLevel(channel);
  if (step === "nothing") return upstream.exchange(action.request);
  if (step === "prepare") return prepare(channel, action);
  const isPipelined = end !== "sync" && end !== "query" && upstream.state() === "none";
  if (isPipelined && runsInBlock(text, end)) {
    await upstream.run("begin");
    channel.transaction = { ...noTransaction, isImplicit: true, opening: "begin" };
  }
  const isVisible = await isNoticeable(channel, action);
  const heard = await (isVisible ? runVisible(channel, action) : runHidden(channel, action));
  noteSettings(channel, text.includes("set_config") ? `${text} ${values.join(" ")}` : text);
  return heard;
}

/** Ends the transaction of a pipeline. Returns the error if its commit fails. */
export async function endPipeline(channel: Channel): Promise<Heard> {
  const { upstream, transaction } = channel;
  if (!transaction.isImplicit) return [];
  const needsTurn = transaction.hasTakenTurns && upstream.state() === "open";
  const delivery = await runOwn(channel, implicitText, needsTurn);
  return delivery.ok ? [] : [errorOf(delivery.error)];
}

/** Does what the server does when a client disconnects. That takes a turn if it can unblock another call. */
export async function disconnect(channel: Channel): Promise<void> {
  const { upstream, transaction } = channel;
  const isOpen = upstream.state() !== "none";
  if (isOpen && !transaction.hasTakenTurns) await runOwn(channel, "rollback", false);
  if (transaction.hasTakenTurns || (await holdsAdvisoryLock(channel))) {
    const rollback = transaction.hasTakenTurns ? "rollback; " : "";
    await runOwn(
      channel,
      `${rollback}select pg_advisory_unlock_all() /* the connection closes */`,
      true,
    );
  }
  await upstream.close();
}

/** Returns whether a statement behaves the same in a transaction block as in a pipeline. VACUUM does not. */
function runsInBlock(text: string, end: Unit["end"]): boolean {
  const isCode = end === "more" && /^(?:call|do|execute)\b/.test(bareText(text));
  return isCode || /^(?:query|quiet)$/.test(kindOf(text));
}

async function isNoticeable(channel: Channel, { text, step }: Action): Promise<boolean> {
  const { transaction, upstream, router } = channel;
  if (kindOf(text) === "end") return transaction.hasTakenTurns;
  const found = router.classify(text);
  const isOpen = upstream.state() !== "none";
  // In a text of several statements, a query may follow BEGIN.
  const mayBeOpen = isOpen || (found.length > 1 && /\b(?:begin|start)\b/i.test(text));
  if (found.includes("always") || (found.includes("release") && transaction.isUsed)) return true;
  // Reopening the transaction would lose a setting or a cursor.
  if (mayBeOpen && found.includes(step === "bind" ? "catalog" : "setting")) return true;
  if (
    found.includes("catalog") &&
    mayBeOpen &&
    (found.length > 1 || (await wouldFixSnapshot(channel)))
  ) {
    return true;
  }
  return found.includes("unlock") && holdsAdvisoryLock(channel);
}

async function runHidden(channel: Channel, action: Action): Promise<Heard> {
  const { upstream, transaction, router } = channel;
  const wasOpen = upstream.state() === "open";
  const heard = await pass(channel, action);
  if (wasOpen && transaction.hasTakenTurns && heard.some(isError)) {
    router.refuse(
      channel,
      `aborts its transaction with a statement that takes no step: ${action.text}`,
    );
  }
  noteTransaction(channel, action.step === "bind" ? "" : action.text, "hidden");
  return heard;
}

/** Sends a unit without a turn. */
async function pass(channel: Channel, { text, request, read }: Action): Promise<Heard> {
  channel.passing = text;
  const heard = await channel.upstream.exchange(request);
  channel.passing = undefined;
  read(heard);
  return heard;
}

async function runVisible(channel: Channel, action: Action): Promise<Heard> {
  const { session, upstream, transaction, router } = channel;
  const text = labels[action.step]?.(action.text) ?? action.text;
  let heard: Heard = [];
  const send = async () => {
    heard = await upstream.exchange(action.request);
    return action.read(heard);
  };
  const { begin, opening } = transaction;
  const query = { text, values: [...action.values] };
  const turn = router.schedule(channel, { session, query, send, begin, opening });
  if (turn === undefined) {
    heard = await pass(channel, action);
    noteTransaction(channel, text, "at once");
    return heard;
  }
  const delivery = await settled(channel, turn);
  noteTransaction(channel, text, "in turn");
  if (delivery.ok || heard.some(isError)) return heard;
  // The commit of an autocommit statement has failed. A Query reports that in place of its command tag.
  const isQuery = action.request.length === 1;
  return [...heard.filter((it) => !isQuery || typeOf(it) !== "C"), errorOf(delivery.error)];
}

/** Runs a command on the client's behalf. */
async function runOwn(channel: Channel, text: string, needsTurn: boolean): Promise<Delivery> {
  const { session, upstream, router } = channel;
  const send = (): Promise<Reply> => upstream.run(text);
  const statement = { session, query: { text }, send, begin: undefined, opening: undefined };
  const turn = needsTurn ? router.schedule(channel, statement) : undefined;
  const delivery = turn === undefined ? (await send())[1] : await settled(channel, turn);
  noteTransaction(channel, text, turn === undefined ? "hidden" : "in turn");
  return delivery;
}

/** Waits for a turn, and rolls back if the order has ended without it. */
async function settled({ upstream }: Channel, turn: Promise<Delivery>): Promise<Delivery> {
  const delivery = await turn;
  const isAbandoned = !delivery.ok && !(delivery.error instanceof WireError);
  if (isAbandoned && upstream.state() !== "none") await upstream.run("rollback");
  return delivery;
}

function errorOf(error: unknown): Buffer {
  return error instanceof WireError ? error.bytes : cancelled;
}

/**
 * Answers a round trip that only prepares a statement, and undoes the locks and the snapshot that parsing takes.
 * They are taken again in the turn that executes it, so that cold and warm connections have the same turns.
 */
async function prepare(channel: Channel, action: Action): Promise<Heard> {
  const { upstream, transaction } = channel;
  const { opening, hasTakenTurns } = transaction;
  if (upstream.state() !== "open" || (opening === undefined && !hasTakenTurns))
    return pass(channel, action);
  // A savepoint does not undo a snapshot.
  if (hasTakenTurns && (await wouldFixSnapshot(channel))) return runVisible(channel, action);
  if (hasTakenTurns) await upstream.run("savepoint yichus");
  const heard = await pass(channel, action);
  await upstream.run(hasTakenTurns ? "rollback to yichus; release yichus" : `rollback; ${opening}`);
  // An error aborts the transaction, which other calls can notice.
  return heard.some(isError) ? runVisible(channel, action) : heard;
}
