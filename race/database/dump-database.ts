import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Result } from "@receipts/formats/result.ts";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { idleMsMax } from "../common/limits.ts";
import type { DatabaseAddress } from "./session.ts";

let program: string | undefined;

/** Returns the output of pg_dump, or why there is none: some installations have only the server's programs. */
export function dumpDatabase(
  { host, database }: DatabaseAddress,
  args: readonly string[],
): Promise<Result<string, string>> {
  program ??= findProgram();
  const connection = ["-h", host, "-U", "postgres", `--lock-wait-timeout=${idleMsMax}`, database];
  const options = { env: { PATH: process.env["PATH"], LC_ALL: "C" }, maxBuffer: Infinity };
  return new Promise((resolve) =>
    execFile(program ?? "", [...args, ...connection], options, (error, output, errorOutput) =>
      resolve(
        error === null
          ? // These psql commands contain a random key.
            { ok: true, value: output.replace(/^\\(?:un)?restrict \w+\n/gm, "") }
          : { ok: false, error: errorOutput.split("\n")[0] || "pg_dump is not installed" },
      ),
    ),
  );
}

/** Prefers the server's own pg_dump, because an older one refuses to connect. */
function findProgram(): string {
  const own = join(dirname(findInstallation()?.initdb ?? "/"), "pg_dump");
  return existsSync(own) ? own : "pg_dump";
}
