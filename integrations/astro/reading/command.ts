import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";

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
