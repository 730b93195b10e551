import { documentSchemas } from "@receipts/formats/documents.ts";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { describeThisBuilder } from "./builders.ts";
import type { ProjectFiles } from "./index.ts";
import { compareWithPreviousDeploy } from "./previous-deploy.ts";
import { publish } from "./publish.ts";
import { withWithheldFiles } from "./published-results.ts";

/** Files that a project publishes beside its results. */
const own: ProjectFiles = {
  name: "Receipts",
  files: new Map([
    ["second_opinion.py", Buffer.from("print('checked')\n")],
    ...[...renderJsonSchemas(documentSchemas)].map(
      ([name, text]) => [name, Buffer.from(text)] as const,
    ),
  ]),
  packages: ["zod"],
};

/** Publishes executions as a first deploy would, and returns their manifest. */
export async function publishCopy(
  directory: string,
  runs: readonly (readonly [Run, Execution])[],
  extraFiles: ProjectFiles["files"] = new Map(),
): Promise<Manifest> {
  const after: Manifest = { schema: "receipts.manifest/1", runs: runs.map(([run]) => run) };
  const executions = new Map(runs.map(([{ id }, execution]) => [id, execution]));
  const executed = withWithheldFiles({ executions, unavailable: new Map(), after });
  const since = await compareWithPreviousDeploy(undefined, executed);
  const builders = describeThisBuilder({ before: after, comparisons: [] });
  await publish(directory, executed, {
    startedOn: new Date(0),
    since,
    builders,
    own: { ...own, files: new Map([...own.files, ...extraFiles]) },
  });
  return after;
}
