import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import type { Installation } from "@receipts/postgres/installations.ts";
import type { ServerDirectory } from "@receipts/postgres/temporary-server.ts";

/** Installing the packages anew clears it. */
const kept = join(import.meta.dirname, "../../node_modules/.cache/postgres-clusters");

/**
 * Returns where a tar of an empty cluster of this PostgreSQL lies. `make` makes the cluster, when none was
 * kept, and returns its folder: `initdb` takes four times as long as to unpack what it made.
 */
export async function keptCluster(
  { initdb, postgres }: Installation,
  make: () => Promise<ServerDirectory>,
): Promise<string> {
  // The launcher contains the options of initdb.
  const launcher = join(import.meta.dirname, "../../lib/postgres/temporary-server.ts");
  const key = createHash("sha256").update(readFileSync(launcher));
  for (const program of [initdb, postgres]) {
    const { size, mtimeMs } = statSync(program);
    key.update(`${program} ${size} ${mtimeMs}\n`);
  }
  const file = join(kept, `${key.digest("hex").slice(0, 16)}.tar`);
  if (existsSync(file)) return file;
  const { data, remove } = await make();
  try {
    mkdirSync(kept, { recursive: true });
    // The file appears whole or not at all, since other tests look for it meanwhile.
    const unfinished = `${file}.${process.pid}`;
    const output = openSync(unfinished, "w");
    const { status, stderr } = spawnSync("tar", ["-C", data, "-c", "."], {
      stdio: ["ignore", output, "pipe"],
      encoding: "utf8",
    });
    closeSync(output);
    if (status !== 0) throw new Error(`tar: ${stderr}`);
    renameSync(unfinished, file);
  } finally {
    remove();
  }
  return file;
}
