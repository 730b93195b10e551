import { CannotRunError, type CommandContext } from "@receipts/command-line/context.ts";
import { encodeDeferred } from "@receipts/formats/solver/deferred.ts";
import type { LazyAdmission } from "@receipts/formats/solver/encode-admission.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import {
  type AdmitFlags,
  type AdmitInputs,
  readAdmitInputs,
  reportAdmission,
} from "../../commands/admit.ts";
import { reportErrors } from "../../commands/task-result.ts";
import { digestInputFiles, isClean } from "../admit.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { getAge } from "../program/requests.ts";
import { buildSerialResult } from "../result/serial-result.ts";
import { getDeferredOperations } from "../state/queue.ts";
import { type BatchFiles, readBatchFiles } from "./batch-files.ts";
import { announceWarnings } from "./commit/commit-batch.ts";
import { compileModel } from "./commit/compile-model.ts";
import type { TableModel } from "./commit/model.ts";
import { openTarget } from "./commit/open-target.ts";
import { asAdmissionError } from "./commit/solver-errors.ts";
import type { CommitTarget } from "./commit/target.ts";
import { AdmissionError } from "./error.ts";
import { commitWithoutFaults, type IsolatedOutcome } from "./faults/isolate-faults.ts";
import { temporalTypes } from "./table/temporal-keys.ts";

type DatabaseFlags = AdmitFlags & {
  readonly database: string | undefined;
  readonly table: string | undefined;
  readonly idsTable: string | undefined;
  readonly versionColumn: string | undefined;
  readonly noVersionColumn: boolean;
  readonly abortOnFailure: boolean;
  readonly dryRun: boolean;
};

/** Runs `yichus admit --database` and returns its exit code. */
export async function admitToDatabase(
  flags: DatabaseFlags,
  context: CommandContext,
): Promise<number> {
  const tableOptions = requireTableOptions(flags);
  const inputsResult = await readAdmitInputs(flags, context.files);
  if (!inputsResult.ok) return reportErrors(context, inputsResult.error);
  const inputs = inputsResult.value;
  const onNotice = (message: string): void => context.error(`${message}\n`);
  let model: TableModel | undefined;
  let target: CommitTarget | undefined;
  try {
    model = compileModel(inputs, flags.warn ? "warn" : "error", onNotice);
    let files = readBatchFiles(model, inputs, flags);
    const settings = { isDryRun: flags.dryRun, failsOnIdConflict: true, onNotice };
    target = await openTarget(model, { ...flags, ...tableOptions, ...settings });
    const { keyColumns } = target.table;
    // The files are first read without a connection, but only the table tells which keys are dates.
    if (keyColumns.some(({ type }) => temporalTypes.has(type)))
      files = readBatchFiles(model, inputs, flags, keyColumns);
    const outcome = await commitWithoutFaults(target, [...files.operations.keys()], {
      queued: files.queued,
      abortOnFailure: flags.abortOnFailure,
    });
    announceWarnings(target, outcome);
    reportFailures(outcome, files, context);
    await writeOutputs({ flags, inputs, files, target, outcome }, context);
    const isDecided = outcome.steps.every(({ batchDecision }) => isClean(batchDecision));
    return isDecided && outcome.failures.size === 0 ? 0 : 1;
  } catch (thrown) {
    const error = asAdmissionError(thrown, { ...model, path: inputs.batch.path }, "setup");
    if (!(error instanceof AdmissionError)) throw error;
    return reportErrors(context, [error.message]);
  } finally {
    await target?.connection.disconnect();
  }
}

function requireTableOptions(flags: DatabaseFlags) {
  const { database, table, keyColumn, balanceColumn } = flags;
  if (database === undefined) {
    throw new CannotRunError(
      "--table, --ids-table, --version-column, --no-version-column, --abort-on-failure and --dry-run need --database.",
    );
  }
  if (table === undefined || keyColumn === undefined || balanceColumn === undefined) {
    throw new CannotRunError("--database needs --table, --key-column and --balance-column.");
  }
  if (flags.state !== undefined || flags.nextState !== undefined || flags.acceptState === true) {
    throw new CannotRunError(
      "--database reads and writes the balances; leave out --state, --next-state and --accept-state.",
    );
  }
  if (flags.noVersionColumn && flags.versionColumn !== undefined)
    throw new CannotRunError("Pass either --version-column or --no-version-column.");
  const versionColumn = flags.noVersionColumn ? (false as const) : flags.versionColumn;
  return { database, table, keyColumn, balanceColumn, versionColumn };
}

function reportFailures(
  { failures, steps }: IsolatedOutcome,
  { queued }: BatchFiles,
  context: CommandContext,
): void {
  for (const [entry, { message }] of failures) {
    const note = queued.has(entry)
      ? " It stays in the queue; delete it there to give up on it."
      : "";
    context.error(`${message}${note}\n`);
  }
  for (const { newEntries, writeFailure } of steps) {
    const id = newEntries[0]?.request.id ?? "";
    if (writeFailure !== undefined) context.error(`Operation ${quoteInput(id)}: ${writeFailure}\n`);
  }
}

/** Returns the next queue, in arrival order. A queued operation that failed stays in it, since the cause may pass. */
function listNextQueue({ files, outcome }: CompletedRun, decisions: readonly BatchDecision[]) {
  const deferred = new Map(decisions.flatMap(getDeferredOperations).map((each) => [each.id, each]));
  return [...files.operations].flatMap(([entry, operation]) => {
    const age = outcome.failures.has(entry) ? getAge(operation) : undefined;
    return age === undefined ? (deferred.get(operation.id) ?? []) : { ...operation, age };
  });
}

type CompletedRun = {
  readonly flags: DatabaseFlags;
  readonly inputs: AdmitInputs;
  readonly files: BatchFiles;
  readonly target: CommitTarget;
  readonly outcome: IsolatedOutcome;
};

/** Writes the files and prints the report. The queue is written after the commit, so it is never ahead of the database. */
async function writeOutputs(run: CompletedRun, context: CommandContext): Promise<void> {
  const { flags, files, target, outcome } = run;
  const decisions = outcome.steps.map(({ newEntries, batchDecision }) => ({
    ...batchDecision,
    operations: newEntries.flatMap((entry) => files.operations.get(entry) ?? []),
  }));
  const admission = await buildResult(run, decisions);
  const history = { batches: files.batchNumber, scale: target.table.scale, admitted: [] };
  const carry = flags.dryRun ? undefined : flags.carry;
  const deferred =
    carry === undefined ? undefined : encodeDeferred(listNextQueue(run, decisions), history);
  try {
    await reportAdmission(
      { admission, deferred, nextState: undefined },
      { ...flags, carry },
      context,
    );
  } catch (error) {
    const isApplied =
      outcome.isCommitted || (outcome.isRecovery && outcome.alreadyApplied.size > 0);
    if (!(error instanceof CannotRunError) || !isApplied) throw error;
    throw new CannotRunError(`${error.message} The batch is committed; running it again is safe.`);
  }
  if (flags.format === "text") context.out(`\n${formatSummary(run, admission)}\n`);
  else if (outcome.isRecovery) context.error(`${formatRecovery(run, admission)}\n`);
}

async function buildResult(
  { inputs, files, target, outcome }: CompletedRun,
  decisions: readonly BatchDecision[],
): Promise<LazyAdmission> {
  const { scale, schema, name } = target.table;
  const balancesRead = decisions.flatMap(({ problem }) =>
    problem.keys.map(({ key, initial }) => [key, String(initial)]),
  );
  const keys = countRowsRead(decisions);
  const sha256 = await sha256Hex(JSON.stringify(balancesRead));
  const { sources, batch, carried } = await digestInputFiles(inputs);
  const listed = [...files.operations.keys()].filter((entry) => !outcome.alreadyApplied.has(entry));
  const failed = listed.flatMap((entry, index) => {
    const { id, handler: operation } = entry.request;
    const message = outcome.failures.get(entry)?.message;
    return message === undefined ? [] : [{ id, message, operation, index }];
  });
  const warnings = outcome.steps.flatMap((step) =>
    step.warnings.map(({ message }) => ({ id: step.newEntries[0]?.request.id ?? "", message })),
  );
  return buildSerialResult(decisions, {
    sources,
    batch,
    ...(carried === undefined ? {} : { carried }),
    state: { path: `${schema}.${name}`, sha256, keys },
    database: {
      committed: outcome.isCommitted,
      alreadyApplied: Array.from(outcome.alreadyApplied, ({ request }) => request.id),
      ...(failed.length === 0 ? {} : { failed }),
      ...(warnings.length === 0 ? {} : { warnings }),
    },
    ...(target.model.isDeclared ? { handlers: "none" } : {}),
    ...(scale === 0 ? {} : { scale }),
  });
}

/** Counts the rows that existed when a decision first read their keys. */
function countRowsRead(decisions: readonly BatchDecision[]): number {
  const seen = new Set<string>();
  let count = 0;
  for (const { problem, startState } of decisions) {
    const repeated = problem.keys.filter(
      ({ key }) => seen.has(key) && startState?.getBalance(key) !== undefined,
    );
    count += (startState?.size ?? 0) - repeated.length;
    for (const { key } of problem.keys) seen.add(key);
  }
  return count;
}

/** The maximum number of ids in the summary. The result file lists them all. */
const listedIdsMax = 40;

function formatSummary(run: CompletedRun, admission: LazyAdmission): string {
  const { flags, target, outcome } = run;
  const { alreadyApplied = [], failed = [] } = admission.database ?? {};
  const failedIds = failed.map(({ id }) => id);
  const lists = `${formatIds("Already applied", alreadyApplied)}${formatIds("Failed", failedIds)}`;
  if (flags.dryRun)
    return `${lists}Dry run: nothing was written. An admitted operation can still fail a constraint, a trigger or a write.`;
  if (outcome.isRecovery) return `${lists}${formatRecovery(run, admission)}`;
  if (!outcome.isCommitted) return `${lists}Nothing was written.`;
  const { length } = admission.admitted;
  return `${lists}Committed ${formatCount(length, "operation")} to ${target.table.sql}.`;
}

/** Reports only what the retry knows: the ids that it finds may also come from another run. */
function formatRecovery({ target, outcome }: CompletedRun, admission: LazyAdmission): string {
  const { size } = outcome.alreadyApplied;
  const found =
    size === 0
      ? "that it had not taken effect"
      : `${formatCount(size, "operation")} applied, by that commit or another run`;
  const committed = outcome.isCommitted
    ? `, and committed ${formatCount(admission.admitted.length, "operation")} to ${target.table.sql}`
    : "";
  return `The connection was lost during the commit. A retry found ${found}${committed}.`;
}

function formatIds(label: string, ids: readonly string[]): string {
  const overflowNote = ids.length > listedIdsMax ? ` and ${ids.length - listedIdsMax} more` : "";
  return ids.length === 0
    ? ""
    : `${label}: ${ids.slice(0, listedIdsMax).join(" ")}${overflowNote}\n`;
}
