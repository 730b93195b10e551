import type { AttemptScript, ScriptStep, StepAttempt } from "@receipts/formats/ledger/attempts.ts";
import type { Event } from "@receipts/formats/ledger/events.ts";
import { deliverWithRetry } from "../delivery/deliver.ts";
import { recordEvent } from "../delivery/record.ts";
import { DEFAULT_RETRY_MS } from "../delivery/relay.ts";
import { validateLines } from "../journal/build-postings.ts";
import { createIdsAndClock } from "../journal/ids-and-clock.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { formatLedgerProblem } from "../messages/problem-messages.ts";
import type { Database } from "../store/database.ts";
import { stringifyRow } from "../store/row.ts";
import { getSqlState } from "../store/sql-state.ts";

type StepResult = Pick<StepAttempt, "outcome"> &
  Partial<Pick<StepAttempt, "at" | "sqlstate" | "message" | "rows">>;

/**
 * Runs the steps of a script in order. Each step succeeds or fails independently. Ids and times come from the script,
 * so the same script gives the same results.
 */
export async function attemptSteps(
  database: Database,
  script: AttemptScript,
): Promise<readonly StepAttempt[]> {
  const attempts: StepAttempt[] = [];
  for (const step of script.steps) {
    const result = await runStep(database, script, step);
    attempts.push({
      title: step.title,
      expected: step.expect,
      outcome: result.outcome,
      at: result.at ?? null,
      sqlstate: result.sqlstate ?? null,
      message: result.message ?? null,
      rows: result.rows ?? [],
    });
  }
  return attempts;
}

async function runStep(
  database: Database,
  script: AttemptScript,
  step: ScriptStep,
): Promise<StepResult> {
  if ("sql" in step) return runStatements(database, step);
  if ("query" in step) return runQuery(database, step.query);
  if ("lines" in step) {
    const lines = step.lines.map(({ minor, ...line }) => ({ ...line, amount: minor }));
    const problem = validateLines(lines);
    return problem === undefined
      ? { outcome: "done" }
      : { outcome: "refused", message: formatLedgerProblem(problem) };
  }
  if ("record" in step) {
    const recorded = await recordEvent(database, getEvent(script, step.record));
    return recorded.ok
      ? { outcome: "done", message: recorded.value }
      : { outcome: "refused", message: formatLedgerProblem(recorded.error) };
  }
  return deliverAt(database, getEvent(script, step.deliver), step.at);
}

function getEvent({ events }: AttemptScript, id: string): Event {
  const event = events.find((each) => each.id === id);
  if (event === undefined)
    throw new Error(`the script refers to event ${id} but does not define it`);
  return event;
}

async function deliverAt(database: Database, event: Event, timestamp: string): Promise<StepResult> {
  const idsAndClock = createIdsAndClock(() => Date.parse(timestamp), seededBits(event.id));
  const delivery = await deliverWithRetry(database, event, idsAndClock, DEFAULT_RETRY_MS);
  if (delivery.tag !== "applied") {
    return { outcome: delivery.tag, message: formatLedgerProblem(delivery.reason) };
  }
  const rows = delivery.journals.map(({ key, replayed }) => ({ key, replayed: String(replayed) }));
  return { outcome: "done", rows };
}

async function runStatements(
  database: Database,
  { role, sql }: { readonly role: "app" | "owner"; readonly sql: readonly string[] },
): Promise<StepResult> {
  let location = "COMMIT";
  try {
    await database.transaction(role === "app" ? "append" : "owner", async (session) => {
      for (const [index, statement] of sql.entries()) {
        location = `statement ${index + 1} of ${sql.length}`;
        await session.script(statement);
      }
      location = "COMMIT";
    });
    return { outcome: "done" };
  } catch (error) {
    return toRejection(error, location);
  }
}

async function runQuery(database: Database, query: string): Promise<StepResult> {
  try {
    const rows = await database.transaction("snapshot", (session) => session.query(query));
    return { outcome: "done", rows: rows.map(stringifyRow) };
  } catch (error) {
    return toRejection(error, "statement 1 of 1");
  }
}

function toRejection(error: unknown, location: string): StepResult {
  const sqlstate = getSqlState(error);
  if (sqlstate === undefined || !(error instanceof Error)) throw error;
  return { outcome: "refused", at: location, sqlstate, message: error.message };
}
