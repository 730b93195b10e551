import { existsSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { isNotebook } from "../../paths/block-scripts.ts";
import { inRoot } from "../../project.ts";
import type { ExecutionGuard } from "../execution/executor.ts";
import { hasBubblewrap } from "../execution/sandbox/bubblewrap.ts";
import type { Accesses } from "../execution/tracing/accesses.ts";
import { CannotRecordError } from "./observe.ts";
import { type ProjectSnapshot, takeSnapshot } from "./project-snapshot.ts";

// Without bubblewrap, a command can reach the real project by an absolute path. The user may be editing it at the same
// time, so a change is undone only if it is the command's, and no version of a file is ever discarded.

const notebookAdvice = [
  "Use relative paths in the cells. If another program keeps changing such a file, stop it.",
];

const commandAdvice = [
  "Make it write relative to its working directory. A Python package that is installed in editable mode finds the real project: pass its parent directory, as in --env PYTHONPATH=src.",
  "If another program keeps changing such a file, stop it, or pass --temporary PATH.",
];

export type ProjectGuard = { readonly guard: ExecutionGuard; readonly close: () => void };

type Context = {
  readonly advice: readonly string[];
  readonly snapshot: ProjectSnapshot;
  readonly warn: (line: string) => void;
};

/**
 * Watches the project during the executions of a run; returns undefined if the sandbox protects it. The guard throws
 * `CannotRecordError` after it has restored the files that the command changed.
 */
export function createProjectGuard(
  run: Run,
  warn: Context["warn"],
  isBare = false,
): ProjectGuard | undefined {
  if (hasBubblewrap() && !isBare) return undefined;
  const snapshot = takeSnapshot(run.temporary ?? []);
  const context = { snapshot, warn, advice: isNotebook(run) ? notebookAdvice : commandAdvice };
  const guard: ExecutionGuard = async (execute, getAccesses) => {
    // No command ran since the last execution, so these changes are the user's.
    for (const name of snapshot.findChanges()) snapshot.adopt(name);
    let suspects: readonly string[] = [];
    const attempt = () =>
      execute().catch((error: unknown) => {
        const changed = new Set([...suspects, ...findChanges(context)]);
        for (const name of changed) warn(restore(name, snapshot));
        throw error;
      });
    const first = await attempt();
    const [changed, accesses] = [findChanges(context), getAccesses(first)];
    if (accesses !== undefined) {
      const own = changed.filter((name) => wasWritten(name, accesses));
      settle(own, changed, context);
      return first;
    }
    if (changed.length === 0) return first;
    // Without a trace, a change is the command's if it happens again. A deletion can only if the file is back.
    suspects = changed;
    const deleted = changed.filter((name) => !existsSync(inRoot(name)));
    for (const name of deleted)
      warn(`${name} was deleted while the command ran. ${restore(name, snapshot)}`);
    const second = await attempt();
    const again = findChanges(context);
    const own = changed.filter((name) => again.includes(name));
    const others = [...new Set([...changed, ...again])].filter((name) => !deleted.includes(name));
    settle(own, others, context);
    return second;
  };
  return { guard, close: snapshot.close };
}

/** Returns the changed files that can have a backup, and warns about the others. */
function findChanges({ snapshot, warn }: Context): readonly string[] {
  const changed = snapshot.findChanges();
  const [library, ...more] = changed.filter(snapshot.isLibrary);
  if (library !== undefined) {
    const names = more.length === 0 ? library : `${library} and ${more.length} more`;
    warn(`Cannot restore ${names}, which changed while the command ran: libraries have no backup.`);
  }
  return changed.filter((name) => !snapshot.isLibrary(name));
}

function wasWritten(name: string, { project }: Accesses): boolean {
  const uses = project.get(name)?.uses;
  return uses !== undefined && (uses.has("write") || uses.has("update") || uses.has("change"));
}

/** Leaves the changes that are not the command's `own` in place. Restores its own, and then throws. */
function settle(own: readonly string[], changed: readonly string[], context: Context): void {
  const { snapshot, warn, advice } = context;
  for (const name of changed.filter((each) => !own.includes(each))) {
    if (!snapshot.isIntact(name)) {
      const saved = snapshot.saveOriginal(name);
      const earlier = saved === undefined ? "" : ` Its earlier version is ${saved}.`;
      warn(`${name} changed while the command ran, and was left as it is now.${earlier}`);
    }
    snapshot.adopt(name);
  }
  if (own.length === 0) return;
  const lines = own.map((name) => `  ${restore(name, snapshot)}`);
  const problem = "the command changed files in your project instead of its scratch copy:";
  throw new CannotRecordError([problem, ...lines, ...advice].join("\n"));
}

/** Restores a file, and returns the report for the user. */
function restore(name: string, snapshot: ProjectSnapshot): string {
  try {
    if (snapshot.isIntact(name)) return `${name} has its earlier content.`;
    const saved = snapshot.restore(name);
    if (saved === undefined) return `Restored ${name}.`;
    const action = existsSync(inRoot(name)) ? "Restored" : "Removed the new file";
    return `${action} ${name}. The changed version, with any edit that you made meanwhile, is ${saved}.`;
  } catch (error) {
    return `Cannot restore ${name}: ${getErrorMessage(error)}.`;
  }
}
