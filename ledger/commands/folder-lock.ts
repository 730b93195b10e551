import { existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { CannotRun } from "@receipts/command-line/world.ts";
import { whyNot } from "@receipts/disk/why.ts";
import { type Database, ENGINE_VERSION } from "../store/database.ts";
import { holdFile } from "./hold-file.ts";
import { olderHolder } from "./older-lock.ts";

/**
 * Opens a ledger folder under an exclusive lock. PGlite does not notice a second process on its files: both
 * would write without seeing each other. The lock file is inside the folder, because the folder may be all
 * that two containers share.
 */
export async function openLocked(
  folder: string,
  open: (folder: string) => Promise<Database>,
): Promise<Database> {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() === false) {
    throw new CannotRun(`${folder} is not a directory: pass the ledger's directory`);
  }
  requireVersion(folder);
  const unlock = lockOrCannotRun(folder);
  try {
    const database = await opened(folder, open);
    const close = async () => {
      await database.close();
      unlock();
    };
    return { ...database, close };
  } catch (error) {
    unlock();
    throw error;
  }
}

/** Throws if another major version of PostgreSQL wrote the folder. */
function requireVersion(folder: string): void {
  const file = join(folder, "PG_VERSION");
  const version = existsSync(file) ? readFileSync(file, "utf8").trim() : ENGINE_VERSION;
  if (version === ENGINE_VERSION) return;
  throw new CannotRun(
    `${folder} was written by PostgreSQL ${version}, but this evenly embeds PostgreSQL ${ENGINE_VERSION}: open it with the version of evenly that wrote it`,
  );
}

async function opened(
  folder: string,
  open: (folder: string) => Promise<Database>,
): Promise<Database> {
  try {
    return await open(folder);
  } catch (error) {
    const why = error instanceof Error ? `: ${error.message}` : "";
    throw new CannotRun(`${folder} cannot be opened as a ledger${why}`, { cause: error });
  }
}

function lockOrCannotRun(folder: string): () => void {
  try {
    return lock(folder);
  } catch (error) {
    if (error instanceof CannotRun) throw error;
    throw new CannotRun(`cannot use ${folder}: ${whyNot(error)}`);
  }
}

function lock(folder: string): () => void {
  mkdirSync(folder, { recursive: true });
  const hold = holdFile(join(folder, "evenly.lock"));
  if (!hold.held) throw new CannotRun(`${folder} is in use by ${hold.by}: wait for it to exit`);
  const older = `${folder.replace(/\/+$/, "")}.lock`;
  const holder = olderHolder(older);
  if (holder === undefined) return hold.release;
  hold.release();
  throw new CannotRun(
    `${folder} is in use by process ${holder}, an older evenly: wait for it to exit (if that process is not evenly, delete ${older})`,
  );
}
