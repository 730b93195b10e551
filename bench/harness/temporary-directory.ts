import { realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";

/** Runs `work` with a new directory, and then removes it. */
export async function withTemporaryDirectory<Result>(
  work: (directory: string) => Result | Promise<Result>,
): Promise<Result> {
  const directory = realpathSync(createTemporaryDirectory(join(tmpdir(), "receipts-bench-")));
  try {
    return await work(directory);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
