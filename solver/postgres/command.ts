import { CannotRun, type World } from "@receipts/command-line/world.ts";
import type { AdmissionInParts } from "@receipts/formats/solver/admission-text.ts";
import { encodeDeferred } from "@receipts/formats/solver/deferred.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { digests, isClean } from "../admission/admit.ts";
import { resultInParts } from "../admission/result/result.ts";
import { deferredBy } from "../admission/state/queue.ts";
import { type AdmitFlags, type Given, readGiven, report } from "../tasks/admit.ts";
import { reportFaults } from "../tasks/refusal.ts";
import { type BatchFiles, readBatchFiles } from "./batch-files.ts";
import { commitBatch, type Outcome, type Target } from "./commit-batch.ts";
import { compileModel } from "./compile-model.ts";
import { AdmissionError } from "./error.ts";
import type { Model } from "./model.ts";
import { openTarget } from "./open-target.ts";
import { asAdmissionError } from "./solver-errors.ts";

type Flags = AdmitFlags & {
  readonly database: string | undefined;
  readonly table: string | undefined;
  readonly idsTable: string | undefined;
  readonly dryRun: boolean;
};

/** Runs `yichus admit --database` and returns its exit code. */
export async function admitToDatabase(flags: Flags, world: World): Promise<number> {
  const place = placeOf(flags);
  const given = await readGiven(flags, world.files);
  if (Array.isArray(given)) return reportFaults(world, given);
  const onNotice = (message: string): void => world.error(`${message}\n`);
  let model: Model | undefined;
  let target: Target | undefined;
  try {
    model = compileModel(given, flags.warn ? "warn" : "error", onNotice);
    const files = readBatchFiles(model, given, flags);
    const settings = { isDryRun: flags.dryRun, failsOnReuse: true, onNotice };
    target = await openTarget(model, { ...flags, ...place, ...settings });
    const outcome = await commitBatch(target, [...files.operations.keys()]);
    await finish({ flags, given, files, target, outcome }, world);
    return isClean(outcome.judged) ? 0 : 1;
  } catch (thrown) {
    const error = asAdmissionError(thrown, { ...model, path: given.batch.path }, "setup");
    if (!(error instanceof AdmissionError)) throw error;
    return reportFaults(world, [error.message]);
  } finally {
    await target?.connection.drop();
  }
}

function placeOf(flags: Flags) {
  const { database, table, keyColumn, balanceColumn } = flags;
  if (database === undefined) {
    throw new CannotRun("--table, --ids-table and --dry-run need --database.");
  }
  if (table === undefined || keyColumn === undefined || balanceColumn === undefined) {
    throw new CannotRun("--database needs --table, --key-column and --balance-column.");
  }
  if (flags.state !== undefined || flags.nextState !== undefined || flags.acceptState === true) {
    throw new CannotRun(
      "--database reads and writes the balances; leave out --state, --next-state and --accept-state.",
    );
  }
  return { database, table, keyColumn, balanceColumn };
}

type Run = {
  readonly flags: Flags;
  readonly given: Given;
  readonly files: BatchFiles;
  readonly target: Target;
  readonly outcome: Outcome;
};

/** Writes the files and prints the report. The queue follows the commit, so it is never ahead of the database. */
async function finish(run: Run, world: World): Promise<void> {
  const { flags, files, target, outcome } = run;
  const operations = outcome.fresh.flatMap((entry) => files.operations.get(entry) ?? []);
  const judged = { ...outcome.judged, operations };
  const admission = await resultOf(run, judged);
  const history = { batches: files.batchNumber, scale: target.table.scale, admitted: [] };
  const carry = flags.dryRun ? undefined : flags.carry;
  const deferred = carry === undefined ? undefined : encodeDeferred(deferredBy(judged), history);
  try {
    await report({ admission, deferred, nextState: undefined }, { ...flags, carry }, world);
  } catch (error) {
    if (!(error instanceof CannotRun) || !outcome.isCommitted) throw error;
    throw new CannotRun(`${error.message} The batch is committed; running it again is safe.`);
  }
  if (flags.format === "text") world.out(`\n${summaryOf(run, admission)}\n`);
}

async function resultOf(
  { given, target, outcome }: Run,
  judged: Outcome["judged"],
): Promise<AdmissionInParts> {
  const { scale, schema, name } = target.table;
  const read = judged.question.keys.map(({ key, initial }) => [key, String(initial)]);
  const sha256 = await sha256OfText(JSON.stringify(read));
  const { sources, batch, carried } = await digests(given);
  return resultInParts(judged, {
    sources,
    batch,
    ...(carried === undefined ? {} : { carried }),
    state: { path: `${schema}.${name}`, sha256, keys: judged.start?.size ?? 0 },
    database: {
      committed: outcome.isCommitted,
      alreadyApplied: Array.from(outcome.known, ({ request }) => request.id),
    },
    ...(target.model.isDeclared ? { handlers: "none" } : {}),
    ...(scale === 0 ? {} : { scale }),
  });
}

/** The most ids that the summary lists. The result file has them all. */
const listedIds = 40;

function summaryOf({ flags, target, outcome }: Run, admission: AdmissionInParts): string {
  const known = admission.database?.alreadyApplied ?? [];
  const more = known.length > listedIds ? ` and ${known.length - listedIds} more` : "";
  const skipped =
    known.length === 0 ? "" : `Already applied: ${known.slice(0, listedIds).join(" ")}${more}\n`;
  if (flags.dryRun) return `${skipped}Dry run: nothing was written.`;
  if (!outcome.isCommitted) return `${skipped}Nothing was written.`;
  const { length } = admission.admitted;
  return `${skipped}Committed ${length} operation${length === 1 ? "" : "s"} to ${target.table.sql}.`;
}
