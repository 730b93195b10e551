import type { Program } from "./command-table.ts";
import { CannotRunError, type CommandContext } from "./context.ts";
import { type FileUse, normalizePath } from "./files.ts";
import { createMemoryFiles, type NamedText } from "./memory-files.ts";
import {
  type CommandEnvironment,
  formatWriteError,
  runCommand,
  toOutputFiles,
} from "./run-command.ts";

/** A command line, and the files in its working directory. */
export type CommandRequest = {
  /** Without the program's name: `["admit", "ledger.bosatsu", …]`. */
  readonly args: readonly string[];
  readonly files: readonly NamedText[];
};

/** The exit status and the output of a command. */
export type CommandResult = {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The files that were written. */
  readonly files: readonly NamedText[];
};

/** Runs a command over files in memory, for pages and tests. Throws on an internal error. */
export async function runInMemory<Extra extends object>(
  program: Program<Extra>,
  { args, files }: CommandRequest,
  extra: Extra & Partial<Pick<CommandContext, "progress" | "streams" | "watched">>,
): Promise<CommandResult> {
  const output = { stdout: [""], stderr: [""] };
  const written = new Map<string, string>();
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const claim: CommandEnvironment<object>["claim"] = (fileUse) => {
    assertNoOverwrites(fileUse);
    return (outputs) => {
      for (const { path, pieces } of toOutputFiles(outputs))
        written.set(path, [...pieces].join(""));
    };
  };
  const exitCode = await runCommand(program, args, {
    context: {
      files: createMemoryFiles(files),
      out: (text) => output.stdout.push(text),
      error: (text) => output.stderr.push(text),
      progress: () => undefined,
      streams: {
        write: (stream, bytes) =>
          output[stream].push(decoders[stream].decode(bytes, { stream: true })),
        read: () => new Uint8Array(0),
      },
      ...extra,
    },
    claim,
  });
  return {
    exitCode,
    stdout: output.stdout.join(""),
    stderr: output.stderr.join(""),
    files: [...written].map(([name, text]) => ({ name, text })),
  };
}

/** Throws `CannotRunError` when an output would overwrite an input or another output. */
function assertNoOverwrites({ reads, writes }: FileUse): void {
  const usedPaths = new Set(reads.map(normalizePath));
  for (const path of writes) {
    const normalizedPath = normalizePath(path);
    if (usedPaths.has(normalizedPath)) {
      const reason = "it is an input or another output; choose a different output path";
      throw new CannotRunError(formatWriteError({ path, why: reason }));
    }
    usedPaths.add(normalizedPath);
  }
}
