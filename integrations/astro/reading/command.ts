import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";

/**
 * Breaks a command into lines that can be pasted into a shell. A new line starts before each option, and before any
 * argument that would make the line longer than `columns` characters. The trailing backslash is not counted.
 */
export function formatCommandLines(command: readonly string[], columns = 56): readonly string[] {
  const [program = "", ...args] = command.map(quoteArgument);
  const lines = [program];
  for (const arg of args) {
    const line = lines.at(-1) ?? "";
    const isOption = arg.startsWith("-");
    const fits = line.length + 1 + arg.length <= columns;
    if (isOption || !fits) lines.push(`  ${arg}`);
    else lines[lines.length - 1] = `${line} ${arg}`;
  }
  return lines.map((line, index) => (index === lines.length - 1 ? line : `${line} \\`));
}

/** Returns the shell commands that prepare an empty directory for a run. `getUrl` returns a quoted argument. */
export function formatSetupCommands(
  { materials, directories = [], links = [], directory, command: [program] }: Run,
  getUrl: (input: string) => string,
): readonly string[] {
  const quotePath = (path: string) => quoteArgument(path.replace(/^-/, "./-"));
  const downloads = materials.map(
    ({ name }) => `curl -fL --create-dirs -o ${quotePath(name)} ${getUrl(name)}`,
  );
  const linkDirectories = links.flatMap(({ name }) => /.+(?=\/)/.exec(name)?.[0] ?? []);
  const needed = [...directories, ...linkDirectories, directory].filter((name) => name !== ".");
  const programPath = `${directory}/${program}`.replaceAll(/(?<=^|\/)\.\//g, "");
  return [
    ...downloads,
    needed.length > 0 && `mkdir -p ${needed.map(quotePath).join(" ")}`,
    ...links.map(({ name, target }) => `ln -s "$PWD"/${quotePath(target)} ${quotePath(name)}`),
    directory !== "." && `cd ${quotePath(directory)}`,
    materials.some(({ name }) => name === programPath) && `chmod +x ${quotePath(program)}`,
  ].filter((line) => line !== false);
}

/** Splits code so that the parts with an odd index are flags, such as `--strict`. */
export function splitAtFlags(code: string): readonly string[] {
  return code.split(/(?<![\w-])(--?[a-z][\w-]*)/i);
}
