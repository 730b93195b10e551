import type { ChildProcess } from "node:child_process";
import { copyFileSync } from "node:fs";
import { Socket } from "node:net";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getFileStamp, type InputContent } from "../../inputs/content.ts";
import type { Program } from "../../programs/program.ts";
import { createScratch, getInputLayout, removeScratch } from "../execute.ts";
import { createLaunch } from "../launch.ts";
import { killWithChildren, startProcess } from "../process.ts";
import { defaultSettings } from "../settings.ts";
import { type Accesses, readAccesses } from "../tracing/accesses.ts";
import {
  createWorkspace,
  type PreparedWorkspace,
  replaceCopy,
  type Workspace,
  type WorkspaceLayout,
} from "../workspace.ts";

/** A Python notebook's sandbox, whose interpreter has imported the notebook's libraries and waits for a save. */
export type PreparedProcess = {
  /** Gives the process the current inputs, and lets it execute the cells. Returns undefined if a new process is needed. */
  readonly release: (
    layout: WorkspaceLayout,
    run: Run,
    signal: AbortSignal | undefined,
  ) => Promise<PreparedWorkspace | undefined>;
  readonly discard: () => void;
};

/** A save waits this long for imports that are still being prepared. It then starts a new process. */
const waitMsMax = 30_000;

const launcherName = "prepare_cells.py";

/** Starts a notebook's process, with the inputs of its last execution. It keeps no Node process alive, and ends with it. */
export function prepareProcess(
  run: Run,
  program: Program,
  inputs: ReadonlyMap<string, InputContent>,
): PreparedProcess {
  const layout = getInputLayout(run, inputs);
  const scratch = createScratch(defaultSettings);
  const workspace = createWorkspace({ scratch, run, program, settings: defaultSettings }, layout);
  copyFileSync(new URL("./prepare_cells.py", import.meta.url), path.join(scratch, launcherName));
  const launch = createPreparedLaunch(workspace);
  const conditions = describeConditions(workspace, layout);
  const child = startProcess(launch, path.join(workspace.copy, run.directory), run);
  child.on("error", () => undefined);
  setReferenced(child, false);
  const discard = (): void => {
    killWithChildren(child);
    for (const pipe of child.stdio) pipe?.destroy();
    void removeScratch(scratch).catch(() => undefined);
  };
  const ready = readReply(child).then(async (isReady) =>
    isReady ? { accesses: await readAccesses(workspace).catch(() => undefined) } : undefined,
  );
  const proceed = async (saved: WorkspaceLayout, current: Workspace): Promise<boolean> => {
    if (!isDeepStrictEqual(describeConditions(current, saved), conditions)) return false;
    const { accesses } = (await ready) ?? {};
    const changed = [...saved.files].filter(
      ([name, content]) => !isDeepStrictEqual(content, inputs.get(name)),
    );
    const script = path.posix.join(run.directory, run.command.at(-1) ?? "");
    const isReplaceable = ([name, content]: (typeof changed)[number]) =>
      !("file" in content) &&
      workspace.copies.has(name) &&
      (name === script || isUnread(name, accesses));
    if ((await ready) === undefined || !changed.every(isReplaceable)) return false;
    for (const [name, content] of changed) replaceCopy(workspace, name, content);
    getControl(child)?.write("g");
    return readReply(child);
  };
  return {
    discard,
    release: async (saved, savedRun, signal) => {
      const current = { ...workspace, run: savedRun };
      const limit = AbortSignal.any([AbortSignal.timeout(waitMsMax), ...(signal ? [signal] : [])]);
      setReferenced(child, true);
      limit.addEventListener("abort", discard);
      const isStarted = await proceed(saved, current).catch(() => false);
      limit.removeEventListener("abort", discard);
      if (isStarted && !limit.aborted) return { workspace: current, launch: { ...launch, child } };
      discard();
      return undefined;
    },
  };
}

function createPreparedLaunch(workspace: Workspace): PreparedWorkspace["launch"] {
  const { run, visible } = workspace;
  const [python, ...args] = run.command;
  const own = [launcherName, "imports.log"].map((name) => path.join(visible.scratch, name));
  return createLaunch({ ...workspace, run: { ...run, command: [python, ...own, ...args] } });
}

/** Returns everything that a started process cannot follow: its command, its variables, its mounts and the names of its files. */
function describeConditions(workspace: Workspace, { files, ...layout }: WorkspaceLayout): unknown {
  const { argv, environment } = createPreparedLaunch(workspace);
  const mounted = [...workspace.mounts.values(), ...workspace.tools].map(getFileStamp);
  return [argv, environment, mounted, layout, [...files.keys()].sort()];
}

/** Only a trace shows that no library has used a file. The launcher itself looks for the first module of the author's. */
function isUnread(name: string, accesses: Accesses | undefined): boolean {
  const uses = [...(accesses?.project.get(name)?.uses ?? [])];
  return accesses !== undefined && uses.every((use) => use === "probe" && name.endsWith(".py"));
}

function getControl(child: ChildProcess): Socket | undefined {
  const [, , , control] = child.stdio;
  return control instanceof Socket ? control : undefined;
}

/** Waits for the next byte from `prepare_cells.py`. Returns false if the process has ended instead. */
function readReply(child: ChildProcess): Promise<boolean> {
  const control = getControl(child);
  if (control === undefined || control.destroyed) return Promise.resolve(false);
  return new Promise((resolve) => {
    control.on("error", () => resolve(false));
    control.once("close", () => resolve(false));
    control.once("data", () => resolve(true));
  });
}

function setReferenced(child: ChildProcess, isReferenced: boolean): void {
  const sockets = child.stdio.filter((pipe) => pipe instanceof Socket);
  for (const handle of [child, ...sockets]) handle[isReferenced ? "ref" : "unref"]();
}
