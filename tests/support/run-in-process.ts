import type { Program } from "@receipts/command-line/command-table.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { vi } from "vitest";

/**
 * Runs a command line as the program's `main.ts` does, with the real file system, but in the test's process. Calls must
 * not overlap, because they replace the process's arguments, working directory and output.
 */
export async function runInProcess<Extra extends object>(
  program: Program<Extra>,
  context: Extra,
  args: readonly string[],
  directory = process.cwd(),
): Promise<{ readonly status: unknown; readonly stdout: string; readonly stderr: string }> {
  const { argv, exitCode } = process;
  const listeners = process.stdout.listeners("error");
  const previousDirectory = process.cwd();
  const stdout = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const getText = (spy: typeof stdout) => spy.mock.calls.map(([text]) => text).join("");
  try {
    process.chdir(directory);
    process.argv = ["node", program.name, ...args];
    await runInShell(program, context);
    return { status: process.exitCode, stdout: getText(stdout), stderr: getText(stderr) };
  } finally {
    for (const listener of process.stdout.listeners("error"))
      if (!listeners.includes(listener)) process.stdout.off("error", listener as () => void);
    stdout.mockRestore();
    stderr.mockRestore();
    Object.assign(process, { argv, exitCode });
    process.chdir(previousDirectory);
  }
}
