import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runOverFiles } from "@receipts/command-line/run-over-files.ts";
import { yichus } from "../command-line.ts";

/** Runs a command over these files, as a shell would in their folder. */
export async function yichusOver(
  files: Readonly<Record<string, string>>,
  ...args: readonly string[]
): Promise<{
  out: string;
  error: string;
  status: number;
  written: Readonly<Record<string, string>>;
}> {
  const named = Object.entries(files).map(([name, text]) => ({ name, text }));
  const finished = await runOverFiles(yichus, { args, files: named }, {});
  return {
    out: finished.stdout,
    error: finished.stderr,
    status: finished.exitCode,
    written: Object.fromEntries(finished.files.map(({ name, text }) => [name, text])),
  };
}

/** Returns a runner that reads its files from a folder and writes its outputs there. */
export function yichusIn(folder: string) {
  return async (...args: readonly string[]) => {
    const names = readdirSync(folder);
    const files = names.map((name) => [name, readFileSync(join(folder, name), "utf8")]);
    const { out, error, status, written } = await yichusOver(Object.fromEntries(files), ...args);
    for (const [name, text] of Object.entries(written)) writeFileSync(join(folder, name), text);
    return { status, stdout: out, stderr: error };
  };
}
