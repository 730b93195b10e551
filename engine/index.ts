import { checkMarkedFiles } from "./markdown/marked-files.ts";
import { openProject } from "./project.ts";
import { thisBuilder } from "./publishing/builders.ts";
import { sinceDeploy } from "./publishing/previous.ts";
import { type Published, publish } from "./publishing/publish.ts";
import type { Judged } from "./runs/compare.ts";
import { providedByProject } from "./runs/provided-by-project.ts";
import { canPublish, explanation, tally, toolNotes } from "./runs/report.ts";
import { type Rerun as EngineRerun, rerunAll } from "./runs/rerun-all.ts";
import { sandboxLines } from "./runs/sandbox-report.ts";

// The engine's public API, for programs such as a site builder's integration.

export type { Published };
export { openProject };

/** The result of `refresh`: one entry in `runs` for each run in the manifest, and what `publishInto` needs. */
export type Rerun = EngineRerun & {
  readonly runs: readonly ({ readonly id: string } & Pick<
    Judged,
    "verdict" | "exitCode" | "isReused"
  >)[];
};

/** A result differs from the accepted one. The message names the run, the difference and the fix. */
export class ResultMismatchError extends Error {}

/**
 * @deprecated Use `ResultMismatchError`.
 * @alias
 */
export const NotGood = ResultMismatchError;
/** @deprecated Use `ResultMismatchError`. */
export type NotGood = ResultMismatchError;

/**
 * Executes the runs whose sources, program or tools have changed since they were last executed here; all of
 * them when asked to, in a workflow and in a deploy. Writes `artifacts/`. Throws `ResultMismatchError` when a result is
 * not what was accepted.
 */
export async function refresh({
  all = false,
  tell = () => undefined,
  log = tell,
}: {
  readonly all?: boolean;
  /** Receives each line of the report. */
  readonly log?: (line: string) => void;
  /** @deprecated Use `log`. */
  readonly tell?: (line: string) => void;
}): Promise<Rerun> {
  const rerun = await rerunAll({
    provided: await providedByProject(),
    only: () => true,
    twice: false,
    reuse: !all && mayReuse(process.env),
    onJudged: () => undefined,
  });
  const troubled = rerun.judged.filter(({ verdict }) => verdict !== "good");
  if (!canPublish(rerun.judged)) {
    throw new ResultMismatchError([tally(rerun.judged), ...troubled.map(explanation)].join("\n\n"));
  }
  const { stale, errors } = await checkMarkedFiles(rerun, { write: false });
  if (errors.length > 0) throw new ResultMismatchError(errors.join("\n"));
  if (stale.length > 0) {
    throw new ResultMismatchError(
      [...stale, "Run `npx --no -- receipts accept` to update these figures."].join("\n"),
    );
  }
  for (const each of troubled) log(explanation(each));
  log(tally(rerun.judged));
  for (const note of toolNotes(rerun.judged)) log(note);
  for (const line of sandboxLines(rerun.executions)) log(line);
  const runs = rerun.judged.map(({ row, findings: _, ...outcome }) => ({ id: row.id, ...outcome }));
  return { ...rerun, runs };
}

/** Tells whether cached results may be used. CI and deploys always execute. */
export function mayReuse(environment: NodeJS.ProcessEnv): boolean {
  return environment["CI"] === undefined && environment["RECEIPTS_DEPLOY"] !== "1";
}

/**
 * Puts beside the pages in `folder` what a reviewer needs: the manifest, every result and source as it is,
 * their digests, and `audit.mjs`, which checks such a folder alone.
 */
export async function publishInto(
  folder: string,
  rerun: Rerun,
  { startedOn }: { readonly startedOn: Date },
): Promise<Published> {
  const since = await sinceDeploy(undefined, rerun);
  return publish(folder, rerun, { startedOn, since, builders: thisBuilder(rerun) });
}
