import { CannotRunError } from "@receipts/command-line/context.ts";
import type { AttemptScript, StepAttempt } from "@receipts/formats/ledger/attempts.ts";
import { encodeAttempts, scriptSchema } from "@receipts/formats/ledger/attempts.ts";
import { verifyLedger } from "../audit/verify.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import { attemptSteps } from "../scenario/attempt.ts";
import type { LedgerCommandContext } from "./context.ts";
import { readJson } from "./context.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { emitReport, readSnapshotIfRequested } from "./output.ts";

/**
 * Runs `evenly attempt SCRIPT.json`: executes each step on a new in-memory ledger and reports its outcome. Returns
 * exit code 1 if an outcome is not the expected one.
 */
export async function attemptCommand(
  context: LedgerCommandContext,
  { file, ...options }: OutputOptions & { readonly file: string },
): Promise<number> {
  const script = readScript(context, file);
  const { steps, ...report } = await withLedger(context, {}, async (database) => {
    const { groups } = script;
    await applyEventsFile(
      database,
      { schema: "evenly.events/1", groups, events: [] },
      { live: context.idsAndClock },
    );
    const attempts = await attemptSteps(database, script);
    const verification = await verifyLedger(database);
    return {
      steps: attempts,
      text: attempts.map(formatAttempt).join(""),
      json: encodeAttempts({ schema: "evenly.attempts/1", steps: [...attempts], verification }),
      ...(await readSnapshotIfRequested(database, options)),
    };
  });
  emitReport(context, report, options);
  return steps.every(({ expected, outcome }) => expected === outcome) ? 0 : 1;
}

function readScript(context: LedgerCommandContext, path: string): AttemptScript {
  const script = scriptSchema.safeParse(readJson(context, path));
  if (script.success) return script.data;
  const [issue] = script.error.issues;
  throw new CannotRunError(`${path}: ${issue?.path.join(".")}: ${issue?.message}`);
}

function formatAttempt({
  title,
  expected,
  outcome,
  at: failedStatement,
  sqlstate,
  message,
  rows,
}: StepAttempt): string {
  const location = failedStatement === null ? "" : ` at ${failedStatement}`;
  const state = sqlstate === null ? "" : ` (SQLSTATE ${sqlstate})`;
  return [
    `${outcome}${location}${state}: ${title}`,
    ...(message === null ? [] : [`  ${message}`]),
    ...rows.map(
      (row) =>
        `  ${Object.entries(row)
          .map(([name, value]) => `${name} ${value}`)
          .join(", ")}`,
    ),
    ...(expected === outcome ? [] : [`  expected: ${expected}`]),
    "",
  ].join("\n");
}
