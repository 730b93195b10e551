import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isPsqlNotebook } from "../paths/block-scripts.ts";
import { readGeneratedWorkflows, regenerationAdvice } from "./pages-workflow.ts";

/** The name of the generated step that installs the server of psql notebooks. */
export const postgresStepName = "Install PostgreSQL, if a post has psql cells";

/** Warns if a deploy would rerun a psql notebook on another major version than the accepted one. */
export function formatPostgresWarnings(runs: readonly Run[]): readonly string[] {
  const notebooks = runs
    .filter((run) => isPsqlNotebook(run) && !run.recorded)
    .flatMap(({ id, tools }) => {
      const major = Number.parseInt(tools?.find(({ name }) => name === "psql")?.version ?? "", 10);
      return Number.isNaN(major) ? [] : [{ id, major }];
    });
  if (notebooks.length === 0) return [];
  const highest = Math.max(...notebooks.map(({ major }) => major));
  const older = notebooks.filter(({ major }) => major < highest);
  const step = new RegExp(`^[^#\\n]*(?:${postgresStepName}|postgresql\\W?${highest}\\b)`, "im");
  const lacking = readGeneratedWorkflows().filter(({ text }) => !step.test(text));
  return [
    older.length > 0 &&
      `warning: a deploy has one PostgreSQL version, the highest that a notebook was accepted with: ${highest}. These notebooks may then give other results: ${older.map(({ id, major }) => `${id} (${major})`).join(", ")}. Put psql ${highest} on PATH, and run: npx --no -- receipts accept ${older.map(({ id }) => id).join(" ")}`,
    lacking.length > 0 &&
      `warning: no step in ${lacking.map(({ file }) => file).join(" or ")} installs PostgreSQL ${highest}, so a deploy may lack it or use another version. ${regenerationAdvice}`,
  ].filter((line) => typeof line === "string");
}

/** Removes the generated step from a workflow, because it installs nothing for other runs. */
export function withoutPostgresStep(workflow: string): string {
  return workflow.replace(
    new RegExp(`^( *)- name: ${postgresStepName}.*(?:\\r?\\n\\1 .*)*`, "gm"),
    "",
  );
}
