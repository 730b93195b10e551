import { closeSync, openSync, readSync } from "node:fs";
import path from "node:path";
import { root } from "../../project.ts";

// SQLite and DuckDB open a database for writing even to query it, and keep its newest rows in a log beside it. See
// https://sqlite.org/tempfiles.html.

/** `-shm` is only an index of the log, which SQLite rebuilds. */
const companionSuffix = /(?:-wal|-journal|-shm|\.wal)$/;

/** Returns whether a file starts like a database of SQLite or DuckDB. */
export function isDatabase(file: string): boolean {
  const header = Buffer.alloc(16);
  try {
    const descriptor = openSync(file, "r");
    try {
      readSync(descriptor, header);
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return false;
  }
  const text = header.toString("latin1");
  return text === "SQLite format 3\0" || text.slice(8, 12) === "DUCK";
}

/** Returns the database whose log or index a file is, given both as names below `directory`. */
export function findOwningDatabase(name: string, directory = root): string | undefined {
  const database = name.replace(companionSuffix, "");
  return database !== name && isDatabase(path.join(directory, database)) ? database : undefined;
}

/** Returns whether a file is the index of a log. It changes with every reader, and is never an input. */
export function isLogIndex(name: string): boolean {
  return name.endsWith("-shm") && findOwningDatabase(name) !== undefined;
}
