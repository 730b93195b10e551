import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import { yichus } from "../command-line.ts";

/** Runs a command on in-memory files, as a shell would in their directory. */
export async function runYichus(
  files: Readonly<Record<string, string>>,
  ...args: readonly string[]
): Promise<{
  out: string;
  error: string;
  status: number;
  written: Readonly<Record<string, string>>;
}> {
  const inputFiles = Object.entries(files).map(([name, text]) => ({ name, text }));
  const result = await runInMemory(yichus, { args, files: inputFiles }, {});
  return {
    out: result.stdout,
    error: result.stderr,
    status: result.exitCode,
    written: Object.fromEntries(result.files.map(({ name, text }) => [name, text])),
  };
}

/** Returns a runner that reads its files from a directory and writes its outputs there. */
export function createDirectoryRunner(directory: string) {
  return async (...args: readonly string[]) => {
    const names = readdirSync(directory);
    const files = names.map((name) => [name, readFileSync(join(directory, name), "utf8")]);
    const { out, error, status, written } = await runYichus(Object.fromEntries(files), ...args);
    for (const [name, text] of Object.entries(written)) writeFileSync(join(directory, name), text);
    return { status, stdout: out, stderr: error };
  };
}
