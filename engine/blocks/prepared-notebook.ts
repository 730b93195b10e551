import { isNotebook } from "../paths/block-scripts.ts";
import { root } from "../project.ts";
import {
  type PreparedProcess,
  prepareProcess,
} from "../runs/execution/prepared/prepared-process.ts";
import type { TakePrepared } from "../runs/execution/workspace.ts";
import { getContentDigest } from "../runs/inputs/content.ts";
import { findProgram } from "../runs/programs/program.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { listDriverDigests, pythonDriver } from "./drivers.ts";

// A development server keeps one process ready, for the Python notebook that was last opened or saved.

let waiting: { readonly key: string; readonly process: PreparedProcess } | undefined;

/**
 * Prepares a process for the next save of a notebook, in place of any other. Does nothing unless the run has succeeded
 * in this preview, with a released driver: `prepare_cells.py` calls that driver's functions.
 */
export function prepareNotebook(id: string, { comparisons, executions }: RerunResult): void {
  const { run, verdict } = comparisons.find((comparison) => comparison.run.id === id) ?? {};
  const inputs = executions.get(id)?.materials;
  if (!run || !inputs || verdict === "fail" || waiting?.key === getKey(id)) return;
  const name = `${id}/${pythonDriver}`;
  const [driver, program] = [inputs.get(name), findProgram(run.command[0])];
  const isPlain = isNotebook(run) && run.command[1] === pythonDriver && !run.recorded;
  if (!isPlain || !run.observed || run.requires.length > 0 || !driver || !program) return;
  if (!listDriverDigests(name).includes(getContentDigest(driver))) return;
  waiting?.process.discard();
  waiting = undefined;
  try {
    waiting = { key: getKey(id), process: prepareProcess(run, program, inputs) };
  } catch {
    // The next save starts a new process, and reports the problem if it remains.
  }
}

/** Releases the waiting process if it is this run's. It is used at most once. */
export const takePrepared: TakePrepared = async (layout, run, signal) => {
  if (waiting?.key !== getKey(run.id)) return undefined;
  const taken = waiting.process;
  waiting = undefined;
  return taken.release(layout, run, signal);
};

function getKey(id: string): string {
  return `${root}\0${id}`;
}
