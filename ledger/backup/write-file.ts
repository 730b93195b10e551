import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { link, open, rename } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { createStagingDirectory, deleteStagingDirectory } from "@receipts/disk/staging.ts";
import { resolveWriteTarget } from "@receipts/disk/write-target.ts";
import { encodeDigest } from "./format.ts";
import { BackupError } from "./problem.ts";

export type AppendLines = (lines: readonly string[]) => Promise<void>;

type Destination = { readonly file: string; readonly overwrite?: boolean | undefined };

/**
 * Writes the lines that `produce` appends, and their digest. The file appears only when it is complete and flushed.
 * Only its owner may read a new file, and a replaced file keeps its permissions.
 */
export async function writeBackupFile<Value>(
  { file, overwrite = false }: Destination,
  produce: (append: AppendLines, isReplacing: boolean) => Promise<Value>,
): Promise<Value> {
  const onDisk = <Outcome>(step: () => Outcome | Promise<Outcome>) => explainDiskError(file, step);
  const target = await onDisk(() => resolveWriteTarget(file));
  if (target.kind === "device") {
    throw createWriteError(
      file,
      "it is not a regular file. To write to a pipe, run `evenly backup -`",
    );
  }
  if (target.kind === "file" && !overwrite) throw createExistsError(file);
  const directory = dirname(target.path);
  const staging = await onDisk(() => createStagingDirectory(directory, createTemporaryDirectory));
  const staged = join(staging, "backup");
  try {
    const handle = await onDisk(() => open(staged, "wx", 0o600));
    let value: Value;
    try {
      const hash = createHash("sha256");
      value = await produce((lines) => {
        const bytes = Buffer.from(`${lines.join("\n")}\n`);
        hash.update(bytes);
        return onDisk(() => handle.writeFile(bytes));
      }, target.kind === "file");
      await onDisk(async () => {
        await handle.writeFile(`${encodeDigest(hash.digest("hex"))}\n`);
        if (target.kind === "file") await handle.chmod(Number(target.stat.mode) & 0o777);
        await handle.sync();
      });
    } finally {
      await onDisk(() => handle.close());
    }
    if (target.kind === "file") await onDisk(() => rename(staged, target.path));
    else if (!(await onDisk(() => moveUnlessExists(staged, target.path))))
      throw createExistsError(file);
    await flushDirectory(directory);
    return value;
  } finally {
    deleteStagingDirectory(staging);
  }
}

async function explainDiskError<Outcome>(
  file: string,
  step: () => Outcome | Promise<Outcome>,
): Promise<Outcome> {
  try {
    return await step();
  } catch (error) {
    throw createWriteError(file, describeFsError(error));
  }
}

/** Creates a hard link, which cannot replace a file that appeared meanwhile. Renames where there are no links, as on FAT. */
async function moveUnlessExists(from: string, to: string): Promise<boolean> {
  try {
    await link(from, to);
  } catch {
    if (existsSync(to)) return false;
    await rename(from, to);
  }
  return true;
}

/** Flushes the new name. Windows and some network file systems cannot flush a directory. */
async function flushDirectory(directory: string): Promise<void> {
  const handle = await open(directory, "r").catch(() => undefined);
  await handle?.sync().catch(() => undefined);
  await handle?.close();
}

function createWriteError(file: string, reason: string): BackupError {
  return new BackupError("cannot_write", file, `cannot be written: ${reason}`);
}

function createExistsError(file: string): BackupError {
  return new BackupError(
    "file_exists",
    file,
    "the file exists. Choose another name, or replace it with --overwrite (`overwrite` in the library)",
  );
}
