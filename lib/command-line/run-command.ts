import type { Program } from "./command-table.ts";
import { CannotRunError, type CommandContext } from "./context.ts";
import { type FileUse, getFileUse } from "./files.ts";
import { parseArguments } from "./parse-arguments.ts";

/** The environment in which a command runs: a shell, or an in-memory file system. */
export type CommandEnvironment<Extra extends object> = {
  readonly context: Omit<CommandContext, "write"> & Extra;
  /**
   * Checks the command's output paths, and returns the `write` function for its context. Throws `CannotRunError` if an
   * output would overwrite an input or another output.
   */
  readonly prepareWriter: (fileUse: FileUse) => CommandContext["write"];
};

/** Parses a command line, runs its command and returns the exit status. Throws on an internal error. */
export async function runCommand<Extra extends object>(
  program: Program<Extra>,
  argv: readonly string[],
  { context, prepareWriter }: CommandEnvironment<Extra>,
): Promise<number> {
  const parsed = parseArguments(program, argv);
  if (parsed.action === "text") {
    context.out(parsed.text);
    return 0;
  }
  if (parsed.action === "nothing") {
    context.error(parsed.errorText);
    return 2;
  }
  const { command, args } = parsed;
  try {
    const write = prepareWriter(getFileUse(command, args, context.files));
    return (await command.run?.(args, { ...context, write })) ?? 0;
  } catch (error) {
    if (!(error instanceof CannotRunError)) throw error;
    context.error(`${program.name}: ${error.message}\n`);
    return 2;
  }
}

/** Drops the outputs for which the user gave no path, and converts the text of the others to an iterable of chunks. */
export function toOutputFiles(
  outputs: Parameters<CommandContext["write"]>[0],
): readonly { readonly path: string; readonly chunks: Iterable<string> }[] {
  return outputs.flatMap(({ path, text }) =>
    path === undefined ? [] : [{ path, chunks: typeof text === "string" ? [text] : text }],
  );
}

/** Returns the message for a file that cannot be written. */
export function formatWriteError({
  path,
  reason,
}: {
  readonly path: string;
  readonly reason: string;
}): string {
  return `${path}: cannot be written: ${reason}.`;
}
