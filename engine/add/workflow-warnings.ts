import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { formatRecordingStep, isPsqlNotebook } from "../paths/block-scripts.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { isVirtualenv } from "../runs/inputs/dependencies.ts";
import { needsServer } from "../runs/programs/postgres-server.ts";
import { hasWord, listInvokedTools } from "./invoked-tools.ts";
import { readGeneratedWorkflows, readPagesWorkflow, regenerationAdvice } from "./pages-workflow.ts";
import { formatPostgresWarnings, withoutPostgresStep } from "./postgres-workflow.ts";
import { isStandardTool } from "./standard-tools.ts";

const postgresProgram = /^(?:psql|postgres|initdb|pgbench|pg_(?:dump|isready|restore))$/;

/** Warns about what a run needs, and the workflows of `init --site` do not provide. */
export function formatWorkflowWarnings(run: Run, execution: Execution): readonly string[] {
  const workflow = readPagesWorkflow();
  if (workflow === undefined || run.recorded) return [];
  return [
    ...formatVirtualenvs(run, workflow),
    ...formatTools(run, listInvokedTools(run, execution)),
    ...(needsServer(run) ? formatPostgresWarnings([run]) : []),
  ];
}

function formatVirtualenvs({ dependencies = [] }: Run, workflow: string): readonly string[] {
  // The workflow's paths start at the site's directory, which need not be the project's.
  const isNamed = (name: string) =>
    [..." /'"].some((before) => workflow.includes(`${before}${path.basename(name)}/bin`));
  return dependencies
    .filter((name) => isVirtualenv(name) && !isNamed(name))
    .map(
      (name) =>
        `warning: the workflows do not create ${name}, so a deploy may lack its libraries. ${regenerationAdvice}`,
    );
}

/** A workflow is taken to install each tool that it names outside its comments. */
function formatTools(run: Run, tools: readonly string[]): readonly string[] {
  // `formatPostgresWarnings` covers the installation that has these programs.
  const comesWithServer = (name: string) =>
    (isPsqlNotebook(run) || needsServer(run)) && postgresProgram.test(name);
  const special = tools.filter((name) => !isStandardTool(name) && !comesWithServer(name));
  const lacking = readGeneratedWorkflows().flatMap(({ file, text }) => {
    const code = withoutPostgresStep(text).replaceAll(/(?<!\S)#.*/g, "");
    const names = special.filter((name) => !hasWord(code, name));
    const line = text.split("\n").findIndex((it) => it.includes("# Install any other tools")) + 1;
    return names.length === 0 ? [] : [{ names, place: line === 0 ? file : `${file}:${line}` }];
  });
  if (lacking.length === 0) return [];
  const names = [...new Set(lacking.flatMap((each) => each.names))];
  const pronoun = names.length === 1 ? "it" : "them";
  return [
    `warning: the workflows do not install ${names.join(", ")}, so a deploy may lack ${pronoun} or use another version. Add a step that names and installs ${pronoun} at ${lacking.map(({ place }) => place).join(" and ")}, or ${formatRecordingStep(run)}.`,
  ];
}
