import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { inspect } from "node:util";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { decodeManifest, encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { onTestFinished, vi } from "vitest";
import { type AddOptions, defaultAddOptions } from "../../add/requested-run.ts";
import { accept } from "../../commands/accept.ts";
import { add } from "../../commands/add.ts";
import { inRoot, manifestPath, openProject, root } from "../../project.ts";
import { emptyProvider } from "../programs/provider.ts";
import { formatExplanation } from "../report/report.ts";
import { rerunAll } from "../rerun-all.ts";

// A temporary project whose commands run in the test's own process.

/** Creates a project with these files, and makes it the current one until the test ends. */
export function newProject(files: Readonly<Record<string, string>>): void {
  const [directory, project] = [process.cwd(), root];
  const top = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "receipts-observed-")));
  const folder = path.join(top, "project");
  fs.mkdirSync(path.join(folder, ".receipts"), { recursive: true });
  const empty = encodeManifest({ schema: "receipts.manifest/1", runs: [] });
  fs.writeFileSync(path.join(folder, manifestPath), empty);
  process.chdir(folder);
  openProject(folder);
  // Version managers put slow launchers in front of the system's programs.
  vi.stubEnv("PATH", `${path.dirname(process.execPath)}:/usr/bin:/bin:${process.env["PATH"]}`);
  for (const [name, text] of Object.entries(files)) write(name, text);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    process.chdir(directory);
    openProject(project);
    fs.rmSync(top, { recursive: true, force: true });
  });
}

/**
 * Returns a function that does what `prepare` does to a new project. It calls `prepare` only once for equal arguments,
 * which must be plain data. Later it copies the files that this left in and beside the project, and sets the same
 * environment variables. The copies have new modification times.
 */
export function shareProject<Args extends readonly unknown[]>(
  prepare: (...args: Args) => Promise<void>,
): (...args: Args) => Promise<void> {
  const restorers = new Map<string, () => void>();
  return async (...args) => {
    // JSON would omit a property whose value is undefined.
    const key = inspect(args, { depth: null, maxArrayLength: null, maxStringLength: null });
    const restore = restorers.get(key);
    if (restore !== undefined) return restore();
    const environment = { ...process.env };
    await prepare(...args);
    restorers.set(key, saveProject(environment));
  };
}

/** Saves the current project and the variables that differ from `environment`. Returns a function that opens a copy. */
function saveProject(environment: NodeJS.ProcessEnv): () => void {
  const top = path.dirname(root);
  const saved = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-prepared-"));
  const options = { recursive: true, verbatimSymlinks: true };
  fs.cpSync(top, saved, options);
  const variables = Object.keys({ ...environment, ...process.env })
    .map((name) => [name, process.env[name]] as const)
    .filter(([name, value]) => value !== environment[name]);
  return () => {
    newProject({});
    const copy = path.dirname(root);
    fs.cpSync(saved, copy, options);
    for (const [name, value] of variables) vi.stubEnv(name, value?.replaceAll(top, copy));
  };
}

export function write(name: string, text: string): void {
  fs.mkdirSync(path.dirname(inRoot(name)), { recursive: true });
  fs.writeFileSync(inRoot(name), text);
}

export function read(name: string): string {
  return fs.readFileSync(inRoot(name), "utf8");
}

export function runNamed(id: string): Run {
  const run = decodeManifest(read(manifestPath)).runs.find((each) => each.id === id);
  if (run === undefined) throw new Error(`the manifest has no run ${id}`);
  return run;
}

export function listNames(files: readonly { readonly name: string }[]): readonly string[] {
  return files.map(({ name }) => name);
}

/** Adds a command, or a shell script, and returns its manifest entry. */
export async function added(
  id: string,
  command: string | readonly string[],
  options: Partial<AddOptions> = {},
): Promise<Run> {
  await addOutput(id, command, options);
  return runNamed(id);
}

/** Adds a command, or a shell script, and returns what `add` prints. */
export async function addOutput(
  id: string,
  command: string | readonly string[],
  options: Partial<AddOptions> = {},
): Promise<string> {
  const words = typeof command === "string" ? ["sh", "-c", command] : command;
  return (await printed(() => add(id, words, { ...defaultAddOptions, ...options }))).output;
}

/** Accepts every run. Throws with the command's output if that fails. */
export async function acceptAll(): Promise<void> {
  const { result, output } = await printed(() =>
    accept([], { provider: emptyProvider, previewOnly: false }),
  );
  if (result !== 0) throw new Error(output);
}

/** Reruns the project, and returns a line for each run followed by the findings. */
export async function rerunReport({ reuse = true, only = "" } = {}): Promise<string> {
  const { comparisons } = await rerunAll({
    provider: emptyProvider,
    only: (id) => id.startsWith(only),
    reuse,
  });
  const lines = comparisons.map(
    (each) => `${each.verdict} ${each.run.id}${each.isReused ? " (cached)" : ""}`,
  );
  return [
    ...lines,
    ...comparisons.filter(({ verdict }) => verdict !== "good").map(formatExplanation),
  ].join("\n");
}

/** Captures what a command prints. */
export async function printed<Result>(
  work: () => Promise<Result>,
): Promise<{ readonly result: Result; readonly output: string }> {
  let output = "";
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, "write").mockImplementation((text) => {
      output += String(text);
      return true;
    }),
  );
  try {
    return { result: await work(), output };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
