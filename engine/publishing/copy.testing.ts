import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { collectSiteExtras } from "../../scripts/pages/site-extras.ts";
import type { Execution } from "../runs/execution.ts";
import { thisBuilder } from "./builders.ts";
import { sinceDeploy } from "./previous.ts";
import { publish } from "./publish.ts";

const own = await collectSiteExtras(new Map());

/** Publishes executions as a first deploy of this site would, and returns their manifest. */
export async function publishCopy(
  folder: string,
  runs: readonly (readonly [Run, Execution])[],
): Promise<Manifest> {
  const after: Manifest = { schema: "receipts.manifest/1", runs: runs.map(([row]) => row) };
  const executions = new Map(runs.map(([{ id }, execution]) => [id, execution]));
  const executed = { executions, unavailable: new Map(), after };
  const since = await sinceDeploy(undefined, executed);
  const builders = thisBuilder({ before: after, judged: [] });
  await publish(folder, executed, { startedOn: new Date(0), since, builders, own });
  return after;
}
