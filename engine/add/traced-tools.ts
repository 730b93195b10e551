import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { resolveRealPath } from "../paths/real-path.ts";
import { root } from "../project.ts";
import type { Observation } from "../runs/discovery/observe.ts";
import { findProgram } from "../runs/programs/program.ts";
import { describeTool } from "../runs/programs/tools.ts";

/** Returns the run with the tools that its command line names and its trace shows, such as `go` in `sh -c 'go run .'`. */
export function withTracedTools(run: Run, { accesses }: Observation): Run {
  if (accesses === undefined) return run;
  const executed = [...accesses.machine, ...accesses.hidden, ...accesses.project]
    .filter(([, { uses }]) => uses.has("execute"))
    .map(([file]) => resolveRealPath(path.resolve(root, file)));
  const { tools = [], command } = run;
  const added = [...new Set(command.join(" ").match(/[\w./+-]+/g))]
    .filter((word) => !tools.some(({ name }) => name === word) && isAmong(word, executed))
    .flatMap((name) => describeTool(name) ?? []);
  return added.length === 0 ? run : { ...run, tools: [...tools, ...added] };
}

/** Compares files, because a command that changes `PATH` may start another version than the one that we would ask. */
function isAmong(name: string, executed: readonly string[]): boolean {
  const program = name.includes("/") ? undefined : findProgram(name);
  if (program === undefined) return false;
  const file = program.kind === "node" ? process.execPath : program.file;
  return executed.includes(resolveRealPath(file));
}
