import type { Program } from "./command-table.ts";
import { CannotRunError, type CommandContext } from "./context.ts";
import { type FileUse, normalizePath } from "./files.ts";
import { createMemoryFiles, type InMemoryFile } from "./memory-files.ts";
import {
  type CommandEnvironment,
  formatWriteError,
  runCommand,
  toOutputFiles,
} from "./run-command.ts";

/** A command line, and the files in its working directory. */
export type CommandRequest = {
  /** The arguments after the program's name, such as `["admit", "ledger.bosatsu", …]`. */
  readonly args: readonly string[];
  readonly files: readonly InMemoryFile[];
};

/** The exit status and the output of a command. */
export type CommandResult = {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The files that were written. */
  readonly files: readonly InMemoryFile[];
};

/** Runs a command against in-memory files, for web pages and tests. Throws on an internal error. */
export async function runInMemory<Extra extends object>(
  program: Program<Extra>,
  { args, files }: CommandRequest,
  extraContext: Extra & Partial<Pick<CommandContext, "progress" | "streams" | "interactiveClock">>,
): Promise<CommandResult> {
  const output = { stdout: [""], stderr: [""] };
  const writtenFiles = new Map<string, string>();
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const prepareWriter: CommandEnvironment<object>["prepareWriter"] = (fileUse) => {
    assertNoOverwrites(fileUse);
    return (outputs) => {
      for (const { path, chunks } of toOutputFiles(outputs))
        writtenFiles.set(path, [...chunks].join(""));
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
      ...extraContext,
    },
    prepareWriter,
  });
  return {
    exitCode,
    stdout: output.stdout.join(""),
    stderr: output.stderr.join(""),
    files: [...writtenFiles].map(([name, text]) => ({ name, text })),
  };
}

/** Throws `CannotRunError` when an output would overwrite an input or another output. */
function assertNoOverwrites({ reads, writes }: FileUse): void {
  const usedPaths = new Set(reads.map(normalizePath));
  for (const path of writes) {
    const normalizedPath = normalizePath(path);
    if (usedPaths.has(normalizedPath)) {
      const reason = "it is an input or another output; choose a different output path";
      throw new CannotRunError(formatWriteError({ path, reason }));
    }
    usedPaths.add(normalizedPath);
  }
}
