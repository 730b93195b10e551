import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import semver from "semver";
import * as z from "zod";
import { inRoot } from "../common/paths.ts";
import { lockSchema } from "./direct.ts";

// Finds dependencies that are requested by a tag such as `latest`. npm resolves tags on every install and rejects a
// lock file that no longer matches, so such a dependency can break `npm ci` at any time.

type Overrides = { readonly [name: string]: string | Overrides };
const overridesSchema: z.ZodType<Overrides> = z.lazy(() =>
  z.record(z.string(), z.union([z.string(), overridesSchema])),
);
const manifestSchema = z.object({ overrides: overridesSchema.optional() });

/** Returns the floating versions of every lock file in this repository, prefixed with the file's name. */
export function findFloatingVersionsInRepository(): readonly string[] {
  const names = ["*package-lock.json", "*npm-shrinkwrap.json"];
  const files = execFileSync("git", ["ls-files", ...names], { cwd: inRoot(), encoding: "utf8" });
  const readJson = (file: string): unknown => JSON.parse(readFileSync(inRoot(file), "utf8"));
  return files
    .trimEnd()
    .split("\n")
    .flatMap((file) =>
      findFloatingVersions(
        readJson(file),
        readJson(path.join(path.dirname(file), "package.json")),
      ).map((message) => `${file}: ${message}`),
    );
}

/** Returns a message for each dependency requested by a registry tag, or by a git branch or tag. */
export function findFloatingVersions(lock: unknown, manifest: unknown): readonly string[] {
  const { overrides = {} } = manifestSchema.parse(manifest);
  const packageSpecifiers = Object.entries(lockSchema.parse(lock).packages).flatMap(
    ([location, each]) =>
      [each.dependencies, each.devDependencies, each.optionalDependencies, each.peerDependencies]
        .flatMap((group) => Object.entries(group ?? {}))
        .map(([name, specifier]) => {
          const override = overrides[name];
          return [
            location || "package.json",
            name,
            typeof override === "string" ? override : specifier,
          ] as const;
        }),
  );
  return [...packageSpecifiers, ...flattenOverrides(overrides)]
    .filter(([, , specifier]) => isFloating(specifier))
    .map(
      ([requester, name, specifier]) =>
        `${requester} requests ${name} as ${JSON.stringify(specifier)}`,
    );
}

function flattenOverrides(overrides: Overrides): readonly (readonly [string, string, string])[] {
  return Object.entries(overrides).flatMap(([name, override]) =>
    typeof override === "string"
      ? [["overrides", name, override] as const]
      : flattenOverrides(override),
  );
}

function isFloating(specifier: string): boolean {
  const alias = /^npm:@?[^@]+(?:@(.*))?$/.exec(specifier);
  if (alias) return isFloating(alias[1] ?? "");
  // `$name` in an override refers to the version in package.json. A directory or an archive does not come from a
  // registry.
  if (/^(?:\$|(?:file|link|workspace|https?):)/.test(specifier)) return false;
  const isGit = /^(?:git[+:@]|github:|gitlab:|bitbucket:|gist:|ssh:)|^[\w.-]+\/[\w.-]+(?:#|$)/.test(
    specifier,
  );
  return isGit ? !/#[0-9a-f]{40}$/.test(specifier) : semver.validRange(specifier) === null;
}
