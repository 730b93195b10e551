import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isFromPost } from "../../paths/block-scripts.ts";
import { isWithin } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { root } from "../../project.ts";

/**
 * Returns whether even the first execution of a run is kept out of the user's home directory. A post's code is written
 * for an empty one, whereas a download or a typed command may have to fill a cache in the real one.
 */
export function isKeptFromHome(run: Run): boolean {
  return isFromPost(run) && !run.recorded?.network;
}

/** Returns the real path of the home directory, or undefined if a container uses a shared directory for lack of one. */
export function findOwnHome(): string | undefined {
  const home = resolveRealPath(os.homedir());
  return ["/", "/tmp"].includes(home) ? undefined : home;
}

/** Drops the variables that lead into the home directory, such as `XDG_CONFIG_HOME`, unless they lead into a project there. */
export function withoutHomeVariables(variables: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const [home, project] = [findOwnHome(), resolveRealPath(root)];
  if (home === undefined) return variables;
  const leadsHome = (file: string) => {
    const real = resolveRealPath(file);
    if (isWithin(real, project) && !isWithin(home, project)) return false;
    return isWithin(file, path.resolve(os.homedir())) || isWithin(real, home);
  };
  return Object.fromEntries(
    Object.entries(variables).filter(
      ([, value = ""]) => !value.split(path.delimiter).filter(path.isAbsolute).some(leadsHome),
    ),
  );
}
