import { encodeApplications } from "@receipts/formats/ledger/application.ts";
import type { Book } from "@receipts/formats/ledger/book.ts";
import { encodeBook } from "@receipts/formats/ledger/book.ts";
import type { Feed } from "@receipts/formats/ledger/feed.ts";
import { encodeFeed } from "@receipts/formats/ledger/feed.ts";
import type { Rebuild } from "@receipts/formats/ledger/rebuild.ts";
import { encodeRebuild } from "@receipts/formats/ledger/rebuild.ts";
import type { Status } from "@receipts/formats/ledger/status.ts";
import type { Verification } from "@receipts/formats/ledger/verification.ts";
import { encodeVerification, findingCount } from "@receipts/formats/ledger/verification.ts";
import { rebuildBalances } from "./audit/rebuild.ts";
import type { VerifyStep } from "./audit/verify.ts";
import { verifyLedger } from "./audit/verify.ts";
import { apply, declareGroups } from "./delivery/apply.ts";
import { decodeEvents } from "./delivery/decode-events.ts";
import type { Recorded } from "./delivery/record.ts";
import { record } from "./delivery/record.ts";
import type { Round } from "./delivery/relay.ts";
import { relayRound } from "./delivery/relay.ts";
import { randomBits } from "./journal/random-bits.ts";
import type { Stamps } from "./journal/stamps.ts";
import { stampsFrom } from "./journal/stamps.ts";
import { seededBits } from "./journal/uuidv7.ts";
import { currencies } from "./money/currency.ts";
import type { Outcome } from "./outcome.ts";
import { done, refused } from "./outcome.ts";
import { readBook } from "./reads/book.ts";
import { feedOf } from "./reads/feed.ts";
import { readNames } from "./reads/names.ts";
import type { OutboxEntry, Present } from "./reads/present.ts";
import { readOutbox, readPresent } from "./reads/present.ts";
import { readStatus } from "./reads/status.ts";
import { applicationsOf, applicationsText, rebuildText } from "./report/texts.ts";
import { verificationText } from "./report/verification-text.ts";
import { inWords } from "./report/words.ts";
import { attempt } from "./store/attempt.ts";
import type { Database, Row } from "./store/database.ts";
import type { EngineFiles } from "./store/pglite.ts";
import { openPglite } from "./store/pglite.ts";
import { onlyRow, rowText, textOf } from "./store/row.ts";
import { sqlStateOf } from "./store/sql-state.ts";

/** What a command would print and write, and the status it would end with. */
export type LedgerAnswer = {
  readonly text: string;
  readonly json: string;
  readonly status: number;
};

/** What the database answered: rows as text, or its refusal in its own words. */
export type ConsoleAnswer =
  | {
      readonly ok: true;
      readonly rows: readonly Readonly<Record<string, string | null>>[];
    }
  | {
      readonly ok: false;
      readonly sqlstate: string;
      readonly message: string;
      readonly hint?: string;
    };

/** What happened to each event of a file: recorded, known before, or refused and why. */
export type Recording = {
  readonly event: string;
  readonly outcome: Recorded | "refused";
  readonly message: string | null;
};

/** One round of the relay. Its clock and its ids are given, so that the round can be repeated. */
export type RelayCall = { readonly at: string; readonly seed: string };

/** All there is to see of a ledger, as it stands now. */
export type LedgerView = {
  readonly book: Book;
  readonly feed: Feed;
  readonly outbox: readonly OutboxEntry[];
  readonly status: Status;
  readonly present: Present;
  /** Every currency there is, not only those in use. */
  readonly currencies: Book["currencies"];
};

/** A ledger in this page or process. Its answers are those of the commands, byte for byte. */
export type OpenLedger = {
  /** Applies the text of an events file. An invalid file gives status 2 and a message. */
  readonly apply: (events: string) => Promise<LedgerAnswer>;
  /** Declares the groups of an events file and records its events, and leaves them in the outbox. */
  readonly record: (events: string) => Promise<Outcome<readonly Recording[], string>>;
  /** Hands the outbox to the ledger. */
  readonly relay: (call: RelayCall) => Promise<Round>;
  readonly view: (language: "en" | "ja") => Promise<LedgerView>;
  readonly verify: (
    progress?: (step: VerifyStep) => void,
  ) => Promise<LedgerAnswer & { readonly verification: Verification }>;
  readonly rebuild: (group?: string) => Promise<LedgerAnswer & { readonly rebuilt: Rebuild }>;
  readonly book: () => Promise<string>;
  readonly feed: (language: "en" | "ja") => Promise<string>;
  /** Runs statements as the owner in one transaction, so that a visitor can break the ledger. */
  readonly tamper: (sql: string) => Promise<ConsoleAnswer>;
  /** Like `tamper`, as the application role. */
  readonly asApplication: (sql: string) => Promise<ConsoleAnswer>;
  /** Runs one read-only statement and rolls it back, settings included. */
  readonly query: (sql: string) => Promise<ConsoleAnswer>;
  readonly close: () => Promise<void>;
};

/** Opens a cluster that this version built, without checking its migrations. */
export async function openStored(from: EngineFiles): Promise<OpenLedger> {
  return ledgerOn(await openPglite(from));
}

/** Wraps a migrated database. */
export function ledgerOn(database: Database): OpenLedger {
  const stamps = stampsFrom(Date.now, randomBits);
  return {
    apply: (events) => applyText(database, events, stamps),
    record: (events) => recordText(database, events),
    relay: ({ at, seed }) =>
      relayRound(database, { stamps: stampsFrom(() => Date.parse(at), seededBits(seed)) }),
    view: async (language) => {
      const book = await readBook(database);
      return {
        book,
        feed: feedOf(book, language),
        outbox: await readOutbox(database),
        status: await readStatus(database),
        present: await readPresent(database),
        currencies: currencies().map(({ code, exponent }) => ({
          currency: code,
          exponent: Number(exponent),
        })),
      };
    },
    verify: async (steps) => {
      const found = await verifyLedger(database, steps);
      const text = verificationText(found, await readNames(database));
      const status = findingCount(found) === 0 ? 0 : 1;
      return { text, json: encodeVerification(found), status, verification: found };
    },
    rebuild: async (group) => {
      const rebuild = await rebuildBalances(database, group);
      const text = rebuildText(rebuild, await readNames(database));
      return { text, json: encodeRebuild(rebuild), status: 0, rebuilt: rebuild };
    },
    book: async () => encodeBook(await readBook(database)),
    feed: async (language) => encodeFeed(feedOf(await readBook(database), language)),
    tamper: (sql) => answered(() => script(database, "owner", sql)),
    asApplication: (sql) => answered(() => script(database, "append", sql)),
    query: (sql) => answered(() => queryAndRollBack(database, sql)),
    close: () => database.close(),
  };
}

async function applyText(database: Database, text: string, live: Stamps): Promise<LedgerAnswer> {
  const decoded = decodeEvents(text);
  if (!decoded.ok) return { text: JSON.stringify(decoded.problem), json: "", status: 2 };
  const applied = await apply(database, decoded.value, { live });
  if (!applied.ok) return { text: JSON.stringify(applied.problem), json: "", status: 2 };
  const applications = applicationsOf(applied.value);
  const all = applications.events.every(({ outcome }) => outcome === "applied");
  return {
    text: applicationsText(applications),
    json: encodeApplications(applications),
    status: all ? 0 : 1,
  };
}

async function recordText(
  database: Database,
  text: string,
): Promise<Outcome<readonly Recording[], string>> {
  const decoded = decodeEvents(text);
  if (!decoded.ok) return refused(JSON.stringify(decoded.problem));
  const declared = await declareGroups(database, decoded.value.groups);
  if (!declared.ok) return refused(JSON.stringify(declared.problem));
  const recordings: Recording[] = [];
  for (const event of decoded.value.events) {
    const recorded = await record(database, event);
    recordings.push({
      event: event.id,
      outcome: recorded.ok ? recorded.value : "refused",
      message: recorded.ok ? null : inWords(recorded.problem),
    });
  }
  return done(recordings);
}

function script(
  database: Database,
  mode: "owner" | "append",
  sql: string,
): Promise<readonly Row[]> {
  return database.transaction(mode, async (session) => {
    await session.script(sql);
    return [];
  });
}

/**
 * Runs a query and always rolls back, so that no SET survives. PGlite does not roll back the session
 * authorization, so that is restored explicitly.
 */
async function queryAndRollBack(database: Database, sql: string): Promise<readonly Row[]> {
  const opener = await database.transaction("owner", (session) =>
    session.query("select quote_ident(session_user) as opener"),
  );
  try {
    const seen = await attempt<never, readonly Row[]>(database, "snapshot", async (session) =>
      refused(await session.query(sql)),
    );
    return seen.ok ? seen.value : seen.problem;
  } finally {
    await database.transaction("owner", (session) =>
      session.script(`set session authorization ${textOf(onlyRow(opener), "opener")}`),
    );
  }
}

async function answered(work: () => Promise<readonly Row[]>): Promise<ConsoleAnswer> {
  try {
    const rows = await work();
    return { ok: true, rows: rows.map(rowText) };
  } catch (error) {
    const sqlstate = sqlStateOf(error);
    if (sqlstate === undefined || !(error instanceof Error)) throw error;
    const hint = "hint" in error && typeof error.hint === "string" ? { hint: error.hint } : {};
    return { ok: false, sqlstate, message: error.message, ...hint };
  }
}
