import { spawn } from "node:child_process";
import { mkdir, mkdtemp, readdir, readFile, realpath, rm, writeFile } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { endAfterUs, removeAfterUs } from "@receipts/disk/cleanup-on-exit.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import { root } from "../project.ts";
import { launchOf, type RunDirectories, type Surroundings } from "./starting/launch.ts";
import type { Program } from "./starting/program.ts";

/** What a process did, in bytes. File names are relative to the run's directory. */
export type Execution = {
  /** As a shell gives it: 128 and the signal's number when one ended the process. */
  readonly exitCode: number;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
  /** The declared products that exist. */
  readonly products: ReadonlyMap<string, Buffer>;
  /** Files the process wrote without saying so, and materials it changed; repository-relative. */
  readonly undeclared: readonly string[];
  /** Materials as they were read, by name. */
  readonly materials: ReadonlyMap<string, Buffer>;
  readonly usage: Usage;
  /** Undefined if the execution comes from a shard that does not record it. */
  readonly sandbox?: Sandbox | undefined;
};

/** What a process took: never the same twice, so it may reach no artifact. */
type Usage = {
  /** RFC 3339, in UTC. */
  readonly startedOn: string;
  readonly durationMs: number;
  /** Undefined when the process ended without telling, such as by a signal. */
  readonly peakMemoryBytes: number | undefined;
};

export const plainSurroundings: Surroundings = {
  folderName: "run",
  zone: "UTC",
  locale: "C.UTF-8",
  isStrange: false,
};

export const strangeSurroundings: Surroundings = {
  folderName: "another run 実行",
  zone: "Asia/Tokyo",
  locale: "ja_JP.UTF-8",
  isStrange: true,
};

const secondsMax = 300;

/**
 * Executes one run as a process of its own in a fresh folder that holds the declared materials and
 * nothing else. It uses the strongest sandbox that works on this machine, and the execution
 * names that sandbox.
 *
 * Throws when a material does not exist.
 */
export async function execute(
  run: Run,
  program: Program,
  surroundings: Surroundings = plainSurroundings,
): Promise<Execution> {
  const scratch = await realpath(await mkdtemp(path.join(os.tmpdir(), "receipts-")));
  removeAfterUs(scratch);
  const folder = path.join(scratch, surroundings.folderName);
  try {
    const materials = await readMaterials(run, surroundings.materialsFolder ?? root);
    await writeMaterials(materials, folder);
    const directory = path.join(folder, run.directory);
    await mkdir(directory, { recursive: true });
    await mkdir(path.join(scratch, "home"), { recursive: true });
    const ended = await start(run, program, { scratch, folder, directory, surroundings });
    return { ...ended, materials, ...(await collect(run, folder, materials)) };
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Reads a run's materials, by name. Throws when one does not exist. */
export async function readMaterials(run: Run, from: string): Promise<ReadonlyMap<string, Buffer>> {
  const materials = new Map<string, Buffer>();
  for (const { name } of run.materials) materials.set(name, await readFile(path.join(from, name)));
  return materials;
}

async function writeMaterials(
  materials: ReadonlyMap<string, Buffer>,
  folder: string,
): Promise<void> {
  for (const [name, bytes] of materials) {
    const target = path.join(folder, name);
    await mkdir(path.dirname(target), { recursive: true });
    // A run may start a script of its own.
    await writeFile(target, bytes, { mode: 0o755 });
  }
}

async function start(
  run: Run,
  program: Program,
  place: RunDirectories,
): Promise<Pick<Execution, "exitCode" | "stdout" | "stderr" | "usage" | "sandbox">> {
  const { sandbox, file, args, environment } = launchOf(run, program, place);
  const startedOn = new Date().toISOString();
  const started = performance.now();
  const child = spawn(file, args, {
    cwd: place.directory,
    env: environment,
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    timeout: secondsMax * 1000,
  });
  const ended = new Promise<number>((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code, signal) =>
      resolve(code ?? 128 + os.constants.signals[signal ?? "SIGKILL"]),
    );
  });
  endAfterUs(child, "KILL");
  const [stdout, stderr, peakKilobytes, exitCode] = await Promise.all([
    written(child.stdout),
    written(child.stderr),
    written(child.stdio[3]),
    ended,
  ]);
  const usage = {
    startedOn,
    durationMs: Math.round(performance.now() - started),
    peakMemoryBytes: peakKilobytes.length === 0 ? undefined : Number(peakKilobytes) * 1024,
  };
  return { exitCode, stdout, stderr, usage, sandbox };
}

/** Collects all that a process writes to one of its pipes. */
function written(pipe: unknown): Promise<Buffer> {
  if (!(pipe instanceof Readable)) throw new Error("the process was started without this pipe");
  return buffer(pipe);
}

async function collect(
  run: Run,
  folder: string,
  materials: ReadonlyMap<string, Buffer>,
): Promise<Pick<Execution, "products" | "undeclared">> {
  const declared = new Map(
    run.products.map(({ name }) => [path.posix.join(run.directory, name), name]),
  );
  const products = new Map<string, Buffer>();
  const undeclared: string[] = [];
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  for (const entry of entries.filter((each) => each.isFile())) {
    const absolute = path.join(entry.parentPath, entry.name);
    const name = path.relative(folder, absolute).split(path.sep).join("/");
    const bytes = await readFile(absolute);
    const product = declared.get(name);
    const material = materials.get(name);
    if (product !== undefined) products.set(product, bytes);
    else if (material === undefined || !material.equals(bytes)) undeclared.push(name);
  }
  return { products, undeclared: undeclared.sort() };
}
