import path from "node:path";
import { resolveRealPath } from "./paths/real-path.ts";
import { findProjectRoot, root, openProject as selectProject } from "./project.ts";

// A process has one current project, which a call of the library reads throughout its work.

let runningCalls = 0;

/**
 * Selects the project that contains `directory`, instead of the one that contains the working directory. Returns the
 * project's absolute path, and the relative path of its latest outputs. Throws if a call on another project, such as
 * `refresh`, is still running.
 */
export function openProject(directory: string): {
  /** The project's absolute path. */
  readonly root: string;
  /** The directory of the latest outputs, relative to the project. */
  readonly artifacts: string;
} {
  if (runningCalls === 0) return selectProject(directory);
  const requested = findProjectRoot(path.resolve(directory));
  if (resolveRealPath(requested) === resolveRealPath(root)) return selectProject(root);
  throw new Error(
    `receipts openProject: cannot open ${requested} while a call on ${root} is still running. Await that call first, or use one process for each project.`,
  );
}

/** Keeps the current project open until `work` has ended. */
export async function holdProject<Result>(work: () => Promise<Result>): Promise<Result> {
  runningCalls += 1;
  try {
    return await work();
  } finally {
    runningCalls -= 1;
  }
}
