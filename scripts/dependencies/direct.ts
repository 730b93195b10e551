import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import * as z from "zod";
import { inRoot } from "../common/paths.ts";

/** A direct dependency of one of our workspaces. */
type DirectDependency = {
  readonly name: string;
  readonly version: string;
  readonly licence: string;
  /** The install directory, relative to the repository root. */
  readonly directory: string;
  /** Why the project needs the package. Undefined if `reasons.json` has no entry for it. */
  readonly reason: string | undefined;
};

export type Dependencies = {
  readonly direct: readonly DirectDependency[];
  /** The number of indirect dependencies. */
  readonly transitive: number;
  /** Packages that have an install script. */
  readonly withInstallScripts: readonly string[];
  /** Entries of `reasons.json` that are no longer dependencies. */
  readonly staleReasons: readonly string[];
};

export const lockSchema = z.object({
  packages: z.record(
    z.string(),
    z.object({
      version: z.string().optional(),
      license: z.string().optional(),
      link: z.boolean().optional(),
      hasInstallScript: z.boolean().optional(),
      dependencies: z.record(z.string(), z.string()).optional(),
      devDependencies: z.record(z.string(), z.string()).optional(),
      optionalDependencies: z.record(z.string(), z.string()).optional(),
      peerDependencies: z.record(z.string(), z.string()).optional(),
    }),
  ),
});

const nodeModules = "node_modules/";

/** The parsed contents of a lock file and of `reasons.json`, which explains each direct dependency. */
export type DependencyFiles = { readonly lock: unknown; readonly reasons: unknown };

/** Reads this repository's lock file and reasons. */
export function readDependencyFiles(): DependencyFiles {
  const readJson = (file: string): unknown => JSON.parse(readFileSync(inRoot(file), "utf8"));
  return {
    lock: readJson("package-lock.json"),
    reasons: readJson("scripts/dependencies/reasons.json"),
  };
}

/** Lists the dependencies in a lock file, sorted by name. Throws a zod error on malformed input. */
export function listDependencies({ lock, reasons }: DependencyFiles): Dependencies {
  const reasonByName = z.record(z.string(), z.string().min(1)).parse(reasons);
  const { packages } = lockSchema.parse(lock);
  const entries = Object.entries(packages);
  const workspaceNames = new Set(
    entries.filter(([, { link }]) => link).map(([location]) => getPackageName(location)),
  );
  const installPaths = new Map(
    entries
      .filter(([location]) => !location.includes(nodeModules))
      .flatMap(([directory, each]) =>
        [each.dependencies, each.devDependencies, each.optionalDependencies]
          .flatMap((group) => Object.keys(group ?? {}))
          .filter((name) => !workspaceNames.has(name))
          .map((name) => [name, findInstallPath(name, directory, packages)] as const),
      ),
  );
  const externalPackages = entries.filter(
    ([location, { link }]) => location.includes(nodeModules) && link !== true,
  );
  return {
    direct: [...installPaths].sort(byName).map(([name, location]): DirectDependency => {
      const { version = "?", license = "?" } = packages[location] ?? {};
      return { name, version, licence: license, directory: location, reason: reasonByName[name] };
    }),
    transitive: externalPackages.length - installPaths.size,
    withInstallScripts: externalPackages
      .filter(([, { hasInstallScript }]) => hasInstallScript)
      .map(([location]) => getPackageName(location))
      .sort(),
    staleReasons: Object.keys(reasonByName).filter((name) => !installPaths.has(name)),
  };
}

/** Returns where a workspace finds a package: in its own `node_modules`, or in the root's. */
function findInstallPath(
  name: string,
  directory: string,
  packages: Readonly<Record<string, unknown>>,
): string {
  const nestedPath = `${directory}/${nodeModules}${name}`;
  return nestedPath in packages ? nestedPath : nodeModules + name;
}

function byName([left]: readonly [string, string], [right]: readonly [string, string]): number {
  return left < right ? -1 : 1;
}

function getPackageName(location: string): string {
  return location.slice(location.lastIndexOf(nodeModules) + nodeModules.length);
}

/** Returns the size of a package without its nested `node_modules`. */
export function measurePackageSize(directory: string): number | undefined {
  if (!existsSync(directory)) return undefined;
  let bytes = 0;
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    const location = path.join(directory, entry.name);
    if (entry.isFile()) bytes += statSync(location).size;
    else if (entry.isDirectory() && entry.name !== "node_modules")
      bytes += measurePackageSize(location) ?? 0;
  }
  return bytes;
}
