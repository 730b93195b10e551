import { type FileUse, fileUseOf } from "./files.ts";
import { readArguments } from "./read-arguments.ts";
import type { Program } from "./table.ts";
import { CannotRun, type World } from "./world.ts";

/** A command's environment. It gets its `write` from `claim`, once its outputs are known. */
export type Surroundings<More extends object> = {
  readonly world: Omit<World, "write"> & More;
  /** Throws `CannotRun` where an output would overwrite an input or another output. */
  readonly claim: (use: FileUse) => World["write"];
};

/** Parses a command line, runs its command and returns the exit status. Throws on an internal error. */
export async function runCommand<More extends object>(
  program: Program<More>,
  words: readonly string[],
  { world, claim }: Surroundings<More>,
): Promise<number> {
  const asked = readArguments(program, words);
  if (asked.asks === "text") {
    world.out(asked.text);
    return 0;
  }
  if (asked.asks === "nothing") {
    world.error(asked.why);
    return 2;
  }
  const { command, given } = asked;
  try {
    const write = claim(fileUseOf(command, given, world.files));
    return (await command.run?.(given, { ...world, write })) ?? 0;
  } catch (error) {
    if (!(error instanceof CannotRun)) throw error;
    world.error(`${program.name}: ${error.message}\n`);
    return 2;
  }
}

/** Returns the outputs for which the user gave a path, each with its text in pieces. */
export function filesOf(
  outputs: Parameters<World["write"]>[0],
): readonly { readonly path: string; readonly pieces: Iterable<string> }[] {
  return outputs.flatMap(({ path, text }) =>
    path === undefined ? [] : [{ path, pieces: typeof text === "string" ? [text] : text }],
  );
}

/** Returns the message for a file that cannot be written. */
export function unwritable({ path, why }: { readonly path: string; readonly why: string }): string {
  return `${path}: cannot be written: ${why}.`;
}
