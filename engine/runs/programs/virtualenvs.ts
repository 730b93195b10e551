import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { isWithin } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { getDependencyPath, isVirtualenv } from "../inputs/dependencies.ts";
import { splitSearchPath } from "./program.ts";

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
