import { constants } from "node:fs";
import {
  chmod,
  copyFile,
  mkdir,
  readdir,
  readFile,
  realpath,
  rm,
  writeFile,
} from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { root } from "../project.ts";
import type { Execution } from "./execution.ts";
import { type Content, checkUnchanged, digestOfContent, readContent } from "./inputs/content.ts";
import { readInputs } from "./inputs/read-inputs.ts";
import { launchOf } from "./starting/launch.ts";
import type { Surroundings } from "./starting/launch-types.ts";
import { runProcess } from "./starting/process.ts";
import type { Program } from "./starting/program.ts";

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
  const materials = readInputs(run, surroundings.materialsFolder ?? root, surroundings.outputOf);
  const start = run.observed
    ? (await import("./execute-observed.ts")).executeObserved
    : executeDeclared;
  const execution = await start(run, program, materials, surroundings);
  for (const content of materials.values()) checkUnchanged(content);
  return execution;
}

async function executeDeclared(
  run: Run,
  program: Program,
  materials: ReadonlyMap<string, Content>,
  surroundings: Surroundings,
): Promise<Execution> {
  const scratch = await realpath(createTemporaryDirectory(path.join(os.tmpdir(), "receipts-")));
  const folder = path.join(scratch, surroundings.folderName);
  try {
    await writeMaterials(materials, folder);
    const directory = path.join(folder, run.directory);
    await mkdir(directory, { recursive: true });
    await mkdir(path.join(scratch, "home"), { recursive: true });
    const launch = launchOf(run, program, { scratch, folder, directory, surroundings });
    const ended = await runProcess(launch, directory, run);
    return {
      ...ended,
      sandbox: launch.sandbox,
      materials,
      ...(await collect(run, folder, materials)),
    };
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Reads a run's materials, by name. Throws when one does not exist. */
export async function readMaterials(run: Run, from: string): Promise<ReadonlyMap<string, Content>> {
  return readInputs(run, from);
}

async function writeMaterials(
  materials: ReadonlyMap<string, Content>,
  folder: string,
): Promise<void> {
  for (const [name, content] of materials) {
    const target = path.join(folder, name);
    await mkdir(path.dirname(target), { recursive: true });
    if ("file" in content) await copyFile(content.file, target, constants.COPYFILE_FICLONE);
    else await writeFile(target, content);
    // A run may start a script of its own.
    await chmod(target, 0o755);
  }
}

async function collect(
  run: Run,
  folder: string,
  materials: ReadonlyMap<string, Content>,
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
    const product = declared.get(name);
    const material = materials.get(name);
    const isUnchanged = () =>
      material !== undefined &&
      digestOfContent(material) === digestOfContent(readContent(absolute));
    if (product !== undefined) products.set(product, await readFile(absolute));
    else if (!isUnchanged()) undeclared.push(name);
  }
  return { products, undeclared: undeclared.sort() };
}
