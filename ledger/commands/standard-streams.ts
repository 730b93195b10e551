import { createReadStream, createWriteStream, fstatSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { describeFsError } from "@receipts/disk/fs-error.ts";

// A backup passes through a temporary file on its way to or from a pipe. A failed backup then prints nothing, a slow
// reader keeps no transaction open, and a restore can check the digest before it opens the ledger.

/** Lets `write` create a file, and copies that file to standard output. */
export function writeToStandardOutput<Value>(
  write: (file: string) => Promise<Value>,
): Promise<Value> {
  return withTemporaryFile(async (file) => {
    const value = await write(file);
    await explainFailure("standard output cannot be written", async () => {
      for await (const chunk of createReadStream(file)) await printChunk(chunk);
    });
    return value;
  });
}

/** Copies standard input to a file, and passes that file to `read`. Its errors then name standard input. */
export function readFromStandardInput<Value>(
  read: (file: string) => Promise<Value>,
): Promise<Value> {
  return withTemporaryFile(async (file) => {
    await explainFailure(`standard input cannot be copied to ${tmpdir()}`, () =>
      pipeline(process.stdin, createWriteStream(file)),
    );
    try {
      return await read(file);
    } catch (error) {
      if (!(error instanceof CannotRunError)) throw error;
      throw new CannotRunError(error.message.replace(file, "standard input"), { cause: error });
    }
  });
}

async function withTemporaryFile<Value>(work: (file: string) => Promise<Value>): Promise<Value> {
  const directory = await explainFailure(
    `the temporary directory ${tmpdir()} (TMPDIR) cannot be used`,
    async () => createTemporaryDirectory(join(tmpdir(), "evenly-")),
  );
  try {
    return await work(join(directory, "backup"));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Waits until the bytes are written. On a file, `process.stdout` would ignore the short write of a full disk. */
async function printChunk(chunk: Uint8Array): Promise<void> {
  const { stdout } = process;
  if (fstatSync(stdout.fd).isFile()) return writeFileSync(stdout.fd, chunk);
  await new Promise<void>((resolve, reject) => {
    stdout.write(chunk, (error) => (error ? reject(error) : resolve()));
  });
}

async function explainFailure<Value>(problem: string, work: () => Promise<Value>): Promise<Value> {
  try {
    return await work();
  } catch (error) {
    throw new CannotRunError(`${problem}: ${describeFsError(error)}`, { cause: error });
  }
}
