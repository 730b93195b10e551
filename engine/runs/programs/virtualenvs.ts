import path from "node:path";
import { readBytes } from "@receipts/disk/read.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { decodeText } from "@receipts/formats/text/decode-text.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { isWithin } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { getDependencyPath, isVirtualenv } from "../inputs/dependencies.ts";
import { splitSearchPath } from "./program.ts";

/** Returns the directories of the Pythons behind the virtualenvs on the user's own PATH, which no manifest can change. */
export function listBasePythonDirectories(): readonly string[] {
  return splitSearchPath().flatMap((directory) => {
    const bytes = readBytes(path.join(directory, "..", "pyvenv.cfg"));
    const settings = bytes.ok ? decodeText(bytes.value) : bytes;
    if (!settings.ok) return [];
    // `home` names the original of a copied interpreter, and keeps links such as uv's from 3.12 to 3.12.4.
    const [, home = []] = /^home *= *(\/.*\S)/m.exec(settings.value) ?? [];
    return [home, path.dirname(resolveRealPath(path.join(directory, "python")))].flat();
  });
}

/** Says how to activate each virtualenv of a run that is not on PATH, unless the command names a program in it. */
export function describeInactiveVirtualenvs({
  command: [program],
  directory,
  dependencies = [],
}: Run): readonly string[] {
  const searched = splitSearchPath().map((each) => resolveRealPath(each));
  const isActive = (name: string) =>
    searched.includes(resolveRealPath(path.join(getDependencyPath(name), "bin")));
  return dependencies
    .filter((name) => isVirtualenv(getDependencyPath(name)) && !isActive(name))
    .filter((name) => !isWithin(path.posix.join(directory, program), name))
    .map((name) => {
      // A shell does not expand a quoted tilde.
      const script = `${name}/bin/activate`.replace(/(?!~?\/).+/, (rest) => quoteArgument(rest));
      return `uses the virtualenv ${name}, which is not active. Run \`source ${script}\`, and try again`;
    });
}
