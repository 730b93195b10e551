import { globSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isNotebook } from "../paths/block-scripts.ts";
import { inRoot, root } from "../project.ts";
import { findAnnouncements } from "../results/announcements.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { heldBytesMax } from "../runs/execution/prepared/held-output.ts";
import {
  type PreparedProcess,
  prepareProcess,
} from "../runs/execution/prepared/prepared-process.ts";
import {
  countSameCells,
  getCellScript,
  type InputContents,
} from "../runs/execution/prepared/same-cells.ts";
import { hasBubblewrap } from "../runs/execution/sandbox/bubblewrap.ts";
import type { TakePrepared } from "../runs/execution/workspace.ts";
import { getContentDigest } from "../runs/inputs/content.ts";
import { findProgram } from "../runs/programs/program.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { behavesAsCurrentDriver, pythonDriver, readDriver } from "./drivers.ts";

// A development server keeps one process ready, for the Python notebook that was last opened or saved.

/** A notebook's inputs, and the number of cells above the last edit. The next edit is likely to leave those as they are. */
type LastEdit = { readonly key: string; readonly inputs: InputContents; readonly count: number };

let last: LastEdit | undefined;
let waiting: PreparedProcess | undefined;

/** Prepares a process for the next save of a notebook, in place of any other. Does nothing without a result in this preview. */
export function prepareNotebook(id: string, { comparisons, executions }: RerunResult): void {
  const run = comparisons.find((comparison) => comparison.run.id === id)?.run;
  const execution = executions.get(id);
  if (!run || !execution || !canPrepare(run, execution.materials)) return;
  const inputs = execution.materials;
  const earlier = last?.key === getKey(id) ? last : undefined;
  if (waiting && isDeepStrictEqual(earlier?.inputs, inputs)) return;
  const count = earlier ? countUneditedCells(run, earlier, inputs) : 0;
  last = { key: getKey(id), inputs, count };
  waiting?.discard();
  waiting = start(run, inputs, Math.min(count, countSafeCells(execution)));
}

/**
 * Releases the waiting process if it is this run's. It is used at most once. Otherwise the notebook that is being edited
 * gets a new one, whose trace shows better than the driver's own which files the cells need.
 */
export const takePrepared: TakePrepared = async (run, inputs, signal) => {
  if (last?.key !== getKey(run.id)) return undefined;
  const taken = waiting;
  waiting = undefined;
  const released = await taken?.release(run, inputs, signal);
  if (released || signal?.aborted || !canPrepare(run, inputs)) return released;
  return start(run, inputs, 0)?.release(run, inputs, signal);
};

function canPrepare(run: Run, inputs: InputContents): boolean {
  const driver = inputs.get(`${run.id}/${pythonDriver}`);
  const isPlain = isNotebook(run) && run.command[1] === pythonDriver && !run.recorded;
  if (!isPlain || !run.observed || run.requires.length > 0 || !driver) return false;
  // `prepare_cells.py` does not look for the metadata of packages here.
  if (globSync("*.{dist,egg}-info", { cwd: inRoot(run.directory) }).length > 0) return false;
  return behavesAsCurrentDriver(getContentDigest(driver));
}

/** Any cell may read an edited data file or module. */
function countUneditedCells(run: Run, { inputs, count }: LastEdit, saved: InputContents): number {
  const script = getCellScript(run);
  if (!isDeepStrictEqual(inputs.get(script), saved.get(script)))
    return countSameCells(run, inputs, saved);
  return isDeepStrictEqual(inputs, saved) ? count : 0;
}

/** Counts the cells that may execute unattended: those above the last one that has started. */
function countSafeCells({ stdout, stderr, discardedStderr = stderr }: Execution): number {
  // Without a sandbox, a cell could hold a port, or change a file outside the project.
  if (!hasBubblewrap() || stdout.length + discardedStderr.length >= heldBytesMax) return 0;
  const started = findAnnouncements(stdout.toString().split("\n")).filter(
    ({ kind }) => kind === "cell" || kind === "value",
  );
  return Math.max(0, started.length - 1);
}

function start(run: Run, inputs: InputContents, count: number): PreparedProcess | undefined {
  const program = findProgram(run.command[0]);
  try {
    return (
      program && prepareProcess(run, program, { inputs, count, driver: readDriver(pythonDriver) })
    );
  } catch {
    // An ordinary execution reports the problem.
    return undefined;
  }
}

function getKey(id: string): string {
  return `${root}\0${id}`;
}
