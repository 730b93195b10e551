import type { ChildProcess } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getFileStamp } from "../../inputs/content.ts";
import type { Program } from "../../programs/program.ts";
import { createScratch, getInputLayout, removeScratch } from "../execute.ts";
import { createLaunch } from "../launch.ts";
import { getTimeoutSeconds, killWithChildren, startProcess } from "../process.ts";
import { defaultSettings } from "../settings.ts";
import { readAccesses } from "../tracing/accesses.ts";
import {
  createWorkspace,
  type PreparedWorkspace,
  replaceCopy,
  type TakePrepared,
  type Workspace,
  type WorkspaceLayout,
} from "../workspace.ts";
import { holdOutput } from "./held-output.ts";
import { countSameCells, getCellScript, type InputContents } from "./same-cells.ts";

/** A Python notebook's sandbox, whose interpreter executes the first cells and then waits for a save. */
export type PreparedProcess = {
  /** Gives the process the current inputs, and lets it execute the other cells. Returns undefined if a new process is needed. */
  readonly release: TakePrepared;
  readonly discard: () => void;
};

type Preparation = {
  /** The inputs of the last execution. */
  readonly inputs: InputContents;
  /** The number of cells to execute. The imports at the start of the next one follow. */
  readonly count: number;
  /** The code of the current driver. */
  readonly driver: Buffer;
};

const launcherName = "prepare_cells.py";

/** Starts a notebook's process. It keeps no Node process alive, and ends with it. */
export function prepareProcess(
  run: Run,
  program: Program,
  { inputs, count, driver }: Preparation,
): PreparedProcess {
  const layout = getInputLayout(run, inputs);
  const scratch = createScratch(defaultSettings);
  const workspace = createWorkspace({ scratch, run, program, settings: defaultSettings }, layout);
  copyFileSync(new URL("./prepare_cells.py", import.meta.url), path.join(scratch, launcherName));
  writeFileSync(path.join(scratch, "run_cells.py"), driver);
  const launch = createPreparedLaunch(workspace, count);
  const conditions = describeConditions(workspace, layout);
  const started = performance.now();
  const child = startProcess(launch, path.join(workspace.copy, run.directory), run);
  child.on("error", () => undefined);
  holdOutput(child);
  setReferenced(child, false);
  const discard = (): void => {
    killWithChildren(child);
    for (const pipe of child.stdio) pipe?.destroy();
    void removeScratch(scratch).catch(() => undefined);
  };
  const limit = setTimeout(discard, getTimeoutSeconds(run) * 1000).unref();
  const ready = readReply(child).then((isReady) => {
    clearTimeout(limit);
    if (isReady) return { elapsedMs: performance.now() - started };
    discard();
    return undefined;
  });
  const proceed = async (current: Workspace, saved: InputContents): Promise<boolean> => {
    const savedLayout = getInputLayout(current.run, saved);
    if (!isDeepStrictEqual(describeConditions(current, savedLayout), conditions)) return false;
    const changed = [...saved].filter(([name, it]) => !isDeepStrictEqual(it, inputs.get(name)));
    const others = changed.map(([name]) => name).filter((name) => name !== getCellScript(run));
    if (count > (others.length > 0 ? 0 : countSameCells(run, inputs, saved))) return false;
    const isCopied = changed.every(([name, it]) => !("file" in it) && workspace.copies.has(name));
    if (!isCopied || !(await ready) || !(await areUnread(others, workspace))) return false;
    for (const [name, content] of changed) replaceCopy(workspace, name, content);
    getControl(child)?.write("g");
    return readReply(child);
  };
  return {
    discard,
    release: async (savedRun, saved, signal) => {
      const current = { ...workspace, run: savedRun };
      setReferenced(child, true);
      signal?.addEventListener("abort", discard);
      const isStarted = await proceed(current, saved).catch(() => false);
      signal?.removeEventListener("abort", discard);
      if (isStarted && !signal?.aborted)
        return { workspace: current, launch: { ...launch, child, ...(await ready) } };
      discard();
      return undefined;
    },
  };
}

function createPreparedLaunch(workspace: Workspace, count = 0): PreparedWorkspace["launch"] {
  const { run, visible } = workspace;
  const [python, ...args] = run.command;
  const own = [path.join(visible.scratch, launcherName), String(count)];
  return createLaunch({ ...workspace, run: { ...run, command: [python, ...own, ...args] } });
}

/** Returns everything that a started process cannot follow: its command, its variables, its mounts and the names of its files. */
function describeConditions(workspace: Workspace, { files, ...layout }: WorkspaceLayout): unknown {
  const { argv, environment } = createPreparedLaunch(workspace);
  const mounted = [...workspace.mounts.values(), ...workspace.tools].map(getFileStamp);
  return [argv, environment, mounted, layout, [...files.keys()].sort()];
}

/** Only a trace shows that no library has used a file. The launcher itself looks for the first module of the author's. */
async function areUnread(names: readonly string[], workspace: Workspace): Promise<boolean> {
  if (names.length === 0) return true;
  const accesses = await readAccesses(workspace);
  const isUnread = (name: string) =>
    [...(accesses?.project.get(name)?.uses ?? [])].every(
      (use) => use === "probe" && name.endsWith(".py"),
    );
  return accesses !== undefined && names.every(isUnread);
}

function getControl(child: ChildProcess): Socket | undefined {
  const [, , , control] = child.stdio;
  return control instanceof Socket ? control : undefined;
}

/** Waits for the next byte from `prepare_cells.py`. Returns false if the process gives up or ends. */
function readReply(child: ChildProcess): Promise<boolean> {
  const control = getControl(child);
  if (control === undefined || control.destroyed) return Promise.resolve(false);
  return new Promise((resolve) => {
    control.on("error", () => resolve(false));
    control.once("close", () => resolve(false));
    control.once("data", (reply) => resolve(String(reply) === "y"));
  });
}

function setReferenced(child: ChildProcess, isReferenced: boolean): void {
  const sockets = child.stdio.filter((pipe) => pipe instanceof Socket);
  for (const handle of [child, ...sockets]) handle[isReferenced ? "ref" : "unref"]();
}
