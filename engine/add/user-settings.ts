import { existsSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { isWithin } from "../paths/globs.ts";
import { resolveRealPath } from "../paths/real-path.ts";
import { usedMake } from "../runs/discovery/observe.ts";
import type { Accesses } from "../runs/execution/tracing/accesses.ts";

/**
 * Returns the settings and caches among the paths of a trace. Each maps to the place that has it: a dot-name in the home
 * directory, such as `~/.npmrc` or `~/.cache`, or a directory of Go.
 */
export function findUserSettings(accesses: Accesses): ReadonlyMap<string, string> {
  const paths = new Map([...accesses.hidden, ...accesses.machine]);
  const homes = [os.homedir(), resolveRealPath(os.homedir())];
  const goDirectories = listGoDirectories();
  const settings = new Map<string, string>();
  for (const file of paths.keys()) {
    const place = findDotName(file, homes) ?? goDirectories.find((each) => isWithin(file, each));
    if (place === undefined || !existsSync(file)) continue;
    // The trace also has the target of a link, as from ~/.config into a repository of dotfiles.
    settings.set(file, place).set(resolveRealPath(file), place);
  }
  // make lists the directory of each makefile that it includes, such as ~/.config.mk.
  const readsDotfile = [...settings.keys()].some(
    (file) => homes.includes(path.dirname(file)) && paths.get(file)?.uses.has("read"),
  );
  if (readsDotfile && usedMake(accesses)) for (const home of homes) settings.set(home, "~");
  return settings;
}

/** Returns the places of Go's modules, checksums and builds. See `go help environment`. */
function listGoDirectories(): readonly string[] {
  const { GOPATH, GOMODCACHE = "", GOCACHE = "" } = process.env;
  const [workspace = ""] = (GOPATH || path.join(os.homedir(), "go")).split(path.delimiter);
  return [path.join(workspace, "pkg"), GOMODCACHE, GOCACHE]
    .filter(path.isAbsolute)
    .map((directory) => path.resolve(directory));
}

function findDotName(file: string, homes: readonly string[]): string | undefined {
  const name = homes
    .map((home) => path.relative(home, file).split(path.sep)[0] ?? "")
    .find((first) => first.startsWith(".") && first !== "..");
  return name && path.join(os.homedir(), name);
}
