import type { Program } from "./command-table.ts";
import { CannotRunError, type CommandContext } from "./context.ts";
import { type FileUse, getFileUse } from "./files.ts";
import { parseArguments } from "./parse-arguments.ts";

/**
 * The environment in which a command runs. `claim` checks the command's output paths, and returns the context's
 * `write` function.
 */
export type CommandEnvironment<Extra extends object> = {
  readonly context: Omit<CommandContext, "write"> & Extra;
  /** Throws `CannotRunError` where an output would overwrite an input or another output. */
  readonly claim: (fileUse: FileUse) => CommandContext["write"];
};

/** Parses a command line, runs its command and returns the exit status. Throws on an internal error. */
export async function runCommand<Extra extends object>(
  program: Program<Extra>,
  argv: readonly string[],
  { context, claim }: CommandEnvironment<Extra>,
): Promise<number> {
  const parsed = parseArguments(program, argv);
  if (parsed.asks === "text") {
    context.out(parsed.text);
    return 0;
  }
  if (parsed.asks === "nothing") {
    context.error(parsed.why);
    return 2;
  }
  const { command, args } = parsed;
  try {
    const write = claim(getFileUse(command, args, context.files));
    return (await command.run?.(args, { ...context, write })) ?? 0;
  } catch (error) {
    if (!(error instanceof CannotRunError)) throw error;
    context.error(`${program.name}: ${error.message}\n`);
    return 2;
  }
}

/** Returns the outputs for which the user gave a path, each with its text in pieces. */
export function toOutputFiles(
  outputs: Parameters<CommandContext["write"]>[0],
): readonly { readonly path: string; readonly pieces: Iterable<string> }[] {
  return outputs.flatMap(({ path, text }) =>
    path === undefined ? [] : [{ path, pieces: typeof text === "string" ? [text] : text }],
  );
}

/** Returns the message for a file that cannot be written. */
export function formatWriteError({
  path,
  why,
}: {
  readonly path: string;
  readonly why: string;
}): string {
  return `${path}: cannot be written: ${why}.`;
}
