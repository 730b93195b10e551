import { checkMarkedFiles } from "./markdown/marked-files.ts";
import { thisBuilder } from "./publishing/builders.ts";
import { sinceDeploy } from "./publishing/previous.ts";
import { type Published, publish } from "./publishing/publish.ts";
import { providedByProject } from "./runs/provided-by-project.ts";
import { canPublish, explanation, tally } from "./runs/report.ts";
import { type Rerun, rerunAll } from "./runs/rerun-all.ts";

// The engine's public API, for programs such as a site builder's integration.

export type { Published, Rerun };

/** A result is not the one that was accepted: the message says which, where, and what to do. */
export class NotGood extends Error {}

/**
 * Executes the runs whose sources, program or tools have changed since they were last executed here; all of
 * them when asked to, in a workflow and in a deploy. Writes `artifacts/`. Throws `NotGood` when a result is
 * not what was accepted.
 */
export async function refresh({
  all = false,
  tell,
}: {
  readonly all?: boolean;
  /** Receives each line of the report. */
  readonly tell: (line: string) => void;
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
    throw new NotGood([tally(rerun.judged), ...troubled.map(explanation)].join("\n\n"));
  }
  const stale = await checkMarkedFiles(rerun, { write: false });
  if (stale.length > 0) {
    throw new NotGood(
      [...stale, "`npx --no -- receipts accept` writes these figures anew."].join("\n"),
    );
  }
  for (const each of troubled) tell(explanation(each));
  tell(tally(rerun.judged));
  return rerun;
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
