import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isNotebook } from "../../../paths/block-scripts.ts";
import { inRoot } from "../../../project.ts";
import type { Execution } from "../execution.ts";
import type { Accesses } from "./accesses.ts";

// A few programs fail under the tracer, so a failed execution is repeated without it. A development server skips that
// for programs that have succeeded under it, or each typo would execute twice.

const proven = new Set<string>();

/** Notes the programs of the successful executions. They are among the files in their footprints, which a failure lacks. */
export function addProvenPrograms(executions: Iterable<Pick<Execution, "footprint">>): void {
  for (const entry of [...executions].flatMap(({ footprint }) => footprint?.machine ?? []))
    if (entry.startsWith("c")) proven.add(entry.slice(1));
}

export function hasOnlyProvenPrograms(run: Run, { machine, project }: Accesses): boolean {
  const own = [...project].map(([name, access]) => [inRoot(name), access] as const);
  const programs = [...machine, ...own].filter(([, { uses }]) => uses.has("execute"));
  // The interpreters of cells work under the tracer.
  return (isNotebook(run) && programs.length === 1) || programs.every(([file]) => proven.has(file));
}
