import { encodeApplyReport } from "@receipts/formats/ledger/application.ts";
import type { Feed } from "@receipts/formats/ledger/feed.ts";
import { encodeFeed } from "@receipts/formats/ledger/feed.ts";
import type { ChainHead } from "@receipts/formats/ledger/heads.ts";
import type { RebuildReport } from "@receipts/formats/ledger/rebuild.ts";
import { encodeRebuild } from "@receipts/formats/ledger/rebuild.ts";
import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { encodeLedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import type { RelayStatus } from "@receipts/formats/ledger/status.ts";
import type { Verification } from "@receipts/formats/ledger/verification.ts";
import { countFindings, encodeVerification } from "@receipts/formats/ledger/verification.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { readHeads } from "./audit/heads.ts";
import { rebuildBalances } from "./audit/rebuild.ts";
import type { VerifyStep } from "./audit/verify.ts";
import { verifyLedger } from "./audit/verify.ts";
import { applyEventsFile, declareGroups } from "./delivery/apply.ts";
import { decodeEvents } from "./delivery/decode-events.ts";
import type { RecordProblem } from "./delivery/problem.ts";
import type { RecordStatus } from "./delivery/record.ts";
import { recordEvent } from "./delivery/record.ts";
import type { RelayRoundCounts } from "./delivery/relay.ts";
import { relayRound } from "./delivery/relay.ts";
import type { IdsAndClock } from "./journal/ids-and-clock.ts";
import { createIdsAndClock } from "./journal/ids-and-clock.ts";
import { randomBits } from "./journal/random-bits.ts";
import { seededBits } from "./journal/uuidv7.ts";
import { formatLedgerProblem } from "./messages/problem-messages.ts";
import { listCurrencies } from "./money/currency.ts";
import { readPageForm } from "./operations/page-forms.ts";
import type { CurrentState, OutboxEntry } from "./reads/current-state.ts";
import { readCurrentState, readOutbox } from "./reads/current-state.ts";
import { buildFeed } from "./reads/feed.ts";
import { readNames } from "./reads/names.ts";
import { readLedgerSnapshot } from "./reads/snapshot.ts";
import { readStatus } from "./reads/status.ts";
import {
  formatApplications,
  formatRebuild,
  toApplicationsDocument,
} from "./report/command-output.ts";
import { formatVerification } from "./report/verification-text.ts";
import type { Database, Row } from "./store/database.ts";
import type { EngineFiles } from "./store/pglite.ts";
import { openPglite } from "./store/pglite.ts";
import { getOnlyRow, getText, stringifyRow } from "./store/row.ts";
import { getSqlState } from "./store/sql-state.ts";
import { tryTransaction } from "./store/try-transaction.ts";

export type { ExpenseRow, FormProblem, PageForm } from "./operations/page-forms.ts";

/** The text, JSON and exit code that the equivalent command would produce. */
export type LedgerResponse = {
  readonly text: string;
  readonly json: string;
  readonly status: number;
};

/** The database's response: rows as text, or its error. */
export type ConsoleResponse =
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

/** The outcome of recording one event of a file: recorded, replayed, or rejected with a message. */
export type EventRecordOutcome = {
  readonly event: string;
  readonly outcome: RecordStatus | "refused";
  readonly message: string | null;
  /** The reason for a rejection as data, which a page can translate. */
  readonly problem: RecordProblem | null;
};

/** A request for one relay round. It supplies the time and the id seed, so that the round is reproducible. */
export type RelayRequest = { readonly at: string; readonly seed: string };

/** The complete current state of a ledger, for display. */
export type LedgerView = {
  readonly snapshot: LedgerSnapshot;
  readonly feed: Feed;
  readonly outbox: readonly OutboxEntry[];
  readonly status: RelayStatus;
  readonly currentState: CurrentState;
  /** All supported currencies, not only those that the ledger uses. */
  readonly currencies: LedgerSnapshot["currencies"];
};

/** A ledger that is open in this page or process. Its responses equal the output of the CLI commands, byte for byte. */
export type OpenLedger = {
  /** Applies the text of an events file. An invalid file gives status 2 and a message. */
  readonly apply: (events: string) => Promise<LedgerResponse>;
  /** Declares the groups of an events file and records its events in the outbox, without delivering them. */
  readonly record: (events: string) => Promise<Result<readonly EventRecordOutcome[], string>>;
  /** Reads a page's form into the fields of an event, and writes nothing. */
  readonly readForm: typeof readPageForm;
  /** Delivers the outbox to the ledger. */
  readonly relay: (request: RelayRequest) => Promise<RelayRoundCounts>;
  /** `translateTitle` applies only to the feed. */
  readonly view: (
    language: "en" | "ja",
    translateTitle?: (title: string) => string,
  ) => Promise<LedgerView>;
  /** Returns the head of each group's hash chain. */
  readonly heads: () => Promise<readonly ChainHead[]>;
  /** Verifies the ledger. With an `anchor`, also checks that the chains still contain those heads. */
  readonly verify: (
    progress?: (step: VerifyStep) => void,
    anchor?: readonly ChainHead[],
  ) => Promise<LedgerResponse & { readonly verification: Verification }>;
  readonly rebuild: (
    group?: string,
  ) => Promise<LedgerResponse & { readonly report: RebuildReport }>;
  /** Returns a snapshot of the whole ledger as JSON, in the `evenly.book` format. */
  readonly book: () => Promise<string>;
  readonly feed: (language: "en" | "ja") => Promise<string>;
  /** Runs statements as the owner in one transaction, so that a visitor to the site can corrupt the ledger. */
  readonly tamper: (sql: string) => Promise<ConsoleResponse>;
  /** Works like `tamper`, but runs as the application role. */
  readonly asApplication: (sql: string) => Promise<ConsoleResponse>;
  /** Runs one read-only statement and rolls it back, including any settings that it changed. */
  readonly query: (sql: string) => Promise<ConsoleResponse>;
  readonly close: () => Promise<void>;
};

/** Opens a prebuilt PostgreSQL data directory. This version of evenly created it, so its migrations are not checked. */
export async function openPrebuiltLedger(engineFiles: EngineFiles): Promise<OpenLedger> {
  return wrapDatabase(await openPglite(engineFiles));
}

/** Wraps a migrated database. */
export function wrapDatabase(database: Database): OpenLedger {
  const idsAndClock = createIdsAndClock(Date.now, randomBits);
  return {
    apply: (events) => applyText(database, events, idsAndClock),
    readForm: readPageForm,
    record: (events) => recordText(database, events),
    relay: ({ at, seed }) =>
      relayRound(database, {
        idsAndClock: createIdsAndClock(() => Date.parse(at), seededBits(seed)),
      }),
    view: async (language, translateTitle = String) => {
      const snapshot = await readLedgerSnapshot(database);
      return {
        snapshot,
        feed: buildFeed(translateTitles(snapshot, translateTitle), language),
        outbox: await readOutbox(database),
        status: await readStatus(database),
        currentState: await readCurrentState(database),
        currencies: listCurrencies().map(({ code, exponent }) => ({
          currency: code,
          exponent: Number(exponent),
        })),
      };
    },
    heads: async () => (await readHeads(database)).heads,
    verify: async (progress, anchor) => {
      const result = await verifyLedger(database, progress, anchor);
      const text = formatVerification(result, await readNames(database));
      const status = countFindings(result) === 0 ? 0 : 1;
      return { text, json: encodeVerification(result), status, verification: result };
    },
    rebuild: async (group) => {
      const rebuild = await rebuildBalances(database, group);
      const text = formatRebuild(rebuild, await readNames(database));
      return { text, json: encodeRebuild(rebuild), status: 0, report: rebuild };
    },
    book: async () => encodeLedgerSnapshot(await readLedgerSnapshot(database)),
    feed: async (language) => encodeFeed(buildFeed(await readLedgerSnapshot(database), language)),
    tamper: (sql) => toConsoleResponse(() => runScript(database, "owner", sql)),
    asApplication: (sql) => toConsoleResponse(() => runScript(database, "append", sql)),
    query: (sql) => toConsoleResponse(() => queryAndRollBack(database, sql)),
    close: () => database.close(),
  };
}

function translateTitles(
  snapshot: LedgerSnapshot,
  translate: (title: string) => string,
): LedgerSnapshot {
  const groups = snapshot.groups.map((group) => ({
    ...group,
    journals: group.journals.map((it) => ({ ...it, title: it.title && translate(it.title) })),
  }));
  return { ...snapshot, groups };
}

async function applyText(
  database: Database,
  text: string,
  idsAndClock: IdsAndClock,
): Promise<LedgerResponse> {
  const decoded = decodeEvents(text);
  if (!decoded.ok) return { text: JSON.stringify(decoded.error), json: "", status: 2 };
  const applied = await applyEventsFile(database, decoded.value, { live: idsAndClock });
  if (!applied.ok) return { text: JSON.stringify(applied.error), json: "", status: 2 };
  const applyReport = toApplicationsDocument(applied.value);
  const allApplied = applyReport.events.every(({ outcome }) => outcome === "applied");
  return {
    text: formatApplications(applyReport),
    json: encodeApplyReport(applyReport),
    status: allApplied ? 0 : 1,
  };
}

async function recordText(
  database: Database,
  text: string,
): Promise<Result<readonly EventRecordOutcome[], string>> {
  const decoded = decodeEvents(text);
  if (!decoded.ok) return failure(JSON.stringify(decoded.error));
  const declared = await declareGroups(database, decoded.value.groups);
  if (!declared.ok) return failure(JSON.stringify(declared.error));
  const outcomes: EventRecordOutcome[] = [];
  for (const event of decoded.value.events) {
    const recorded = await recordEvent(database, event);
    outcomes.push({
      event: event.id,
      outcome: recorded.ok ? recorded.value : "refused",
      message: recorded.ok ? null : formatLedgerProblem(recorded.error),
      problem: recorded.ok ? null : recorded.error,
    });
  }
  return success(outcomes);
}

function runScript(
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
  const sessionUserRows = await database.transaction("owner", (session) =>
    session.query("select quote_ident(session_user) as opener"),
  );
  try {
    const rolledBack = await tryTransaction<never, readonly Row[]>(
      database,
      "snapshot",
      async (session) => failure(await session.query(sql)),
    );
    return rolledBack.ok ? rolledBack.value : rolledBack.error;
  } finally {
    await database.transaction("owner", (session) =>
      session.script(`set session authorization ${getText(getOnlyRow(sessionUserRows), "opener")}`),
    );
  }
}

async function toConsoleResponse(work: () => Promise<readonly Row[]>): Promise<ConsoleResponse> {
  try {
    const rows = await work();
    return { ok: true, rows: rows.map(stringifyRow) };
  } catch (error) {
    const sqlstate = getSqlState(error);
    if (sqlstate === undefined || !(error instanceof Error)) throw error;
    const hint = "hint" in error && typeof error.hint === "string" ? { hint: error.hint } : {};
    return { ok: false, sqlstate, message: error.message, ...hint };
  }
}
