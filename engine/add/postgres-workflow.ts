import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isPsqlNotebook } from "../paths/block-scripts.ts";
import { needsServer, serverTool } from "../runs/programs/postgres-server.ts";
import { readGeneratedWorkflows, regenerationAdvice } from "./pages-workflow.ts";

/** Starts the step's name in the workflows of every release. Before 0.19.0, the step served only psql notebooks. */
const stepNameStart = "Install PostgreSQL, if a";

/** The name of the generated step that installs the server of psql notebooks and races. */
export const postgresStepName = `${stepNameStart} run needs it`;

/** Warns if a deploy would rerun a psql notebook or a race on another major version than the accepted one. */
export function formatPostgresWarnings(runs: readonly Run[]): readonly string[] {
  const executed = runs.filter(({ recorded }) => !recorded);
  const users = executed.flatMap((run) => {
    const wanted = isPsqlNotebook(run) ? "psql" : serverTool;
    const tool = run.tools?.find(({ name }) => name === wanted);
    const major = Number.parseInt(tool?.version ?? "", 10);
    return Number.isNaN(major) ? [] : [{ id: run.id, major }];
  });
  if (users.length === 0) return [];
  const highest = Math.max(...users.map(({ major }) => major));
  const older = users.filter(({ major }) => major < highest);
  const stepName = executed.some(needsServer) ? postgresStepName : stepNameStart;
  const step = new RegExp(`^[^#\\n]*(?:${stepName}|postgresql\\W?${highest}\\b)`, "im");
  const lacking = readGeneratedWorkflows().filter(({ text }) => !step.test(text));
  return [
    older.length > 0 &&
      `warning: a deploy has one PostgreSQL version, the highest that a run was accepted with: ${highest}. These runs may then give other results: ${older.map(({ id, major }) => `${id} (${major})`).join(", ")}. Put the programs of PostgreSQL ${highest} on PATH, and run: npx --no -- receipts accept ${older.map(({ id }) => id).join(" ")}`,
    lacking.length > 0 &&
      `warning: no step in ${lacking.map(({ file }) => file).join(" or ")} installs PostgreSQL ${highest}, so a deploy may lack it or use another version. ${regenerationAdvice}`,
  ].filter((line) => typeof line === "string");
}

/** Removes the generated step from a workflow, because it installs nothing for other runs. */
export function withoutPostgresStep(workflow: string): string {
  return workflow.replace(
    new RegExp(`^( *)- name: ${stepNameStart}.*(?:\\r?\\n\\1 .*)*`, "gm"),
    "",
  );
}
