import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName } from "@receipts/formats/engine/package-files.ts";
import { sha256, tryParseJson } from "../../bytes.ts";
import { isWithin } from "../../paths/globs.ts";
import { inRoot } from "../../project.ts";
import { getContentBytes, type InputContent, readContent } from "../inputs/content.ts";
import { getKindOnDisk } from "../inputs/project-view.ts";

// A library upgrade does not fail a recorded run. Its entry lists the inputs that an upgrade may change, and how far.

type Upgradable = NonNullable<NonNullable<Run["recorded"]>["upgradable"]>[number];

const dependencyFields = new Set([
  "dependencies",
  "devDependencies",
  "optionalDependencies",
  "overrides",
  "peerDependencies",
  "peerDependenciesMeta",
  "resolutions",
]);

/**
 * Returns the run with the list of its upgradable inputs. A lock or requirements file is one only if it `isOnlyPin`:
 * a command that reads it may depend on anything in it.
 */
export function withUpgradableInputs(
  run: Run,
  contents: ReadonlyMap<string, InputContent>,
  isOnlyPin: (name: string) => boolean,
): Run {
  const upgradable = listLibraryLists(run).flatMap((name): Upgradable[] => {
    if (!isPackageJson(name)) return isOnlyPin(name) ? [{ name }] : [];
    const content = contents.get(name);
    return content ? [{ name, rest: hashRest(name, content) }] : [];
  });
  return withList(run, upgradable);
}

/** Returns whether the change of an input is only a library upgrade, or an edit that the author has confirmed. */
export function isUpgrade({ recorded }: Run, name: string): boolean {
  const listed = recorded?.upgradable?.find((it) => it.name === name);
  return listed !== undefined && (listed.rest === undefined || listed.rest === readRest(name));
}

/** Returns whether the author may declare that the result does not depend on an edit of this input. */
export function isConfirmable(run: Run, name: string): boolean {
  return listLibraryLists(run).includes(name) && getKindOnDisk(name) === "file";
}

/** Returns the run that passes with the present versions of these inputs. Their recorded digests stay. */
export function withConfirmedEdits(run: Run, names: readonly string[]): Run {
  const others = (run.recorded?.upgradable ?? []).filter(({ name }) => !names.includes(name));
  const confirmed = names.map((name) => ({ name, rest: readRest(name) ?? "" }));
  return withList(run, [...others, ...confirmed]);
}

function withList(run: Run, list: readonly Upgradable[]): Run {
  const { upgradable: _, ...recorded } = run.recorded ?? {};
  const upgradable = list.toSorted((left, right) => (left.name < right.name ? -1 : 1));
  return { ...run, recorded: { ...recorded, ...(list.length > 0 && { upgradable }) } };
}

/** Leaves out the `package.json` of a nested package, unless the run starts in it or loads its libraries. */
function listLibraryLists({ observed, materials, directory, dependencies = [] }: Run): string[] {
  const isOwn = (place: string) =>
    place === "." || isWithin(directory, place) || dependencies.includes(`${place}/node_modules`);
  return materials
    .filter(({ name, from }) => observed && from === undefined && isLibraryListName(name))
    .map(({ name }) => name)
    .filter((name) => !isPackageJson(name) || isOwn(path.posix.dirname(name)));
}

function isPackageJson(name: string): boolean {
  return path.posix.basename(name) === "package.json";
}

function readRest(name: string): string | undefined {
  return getKindOnDisk(name) === "file" ? hashRest(name, readContent(inRoot(name))) : undefined;
}

/** Returns the digest of a `package.json` without its dependency fields, or of all of another file. */
function hashRest(name: string, content: InputContent): string {
  const bytes = getContentBytes(content);
  const json = isPackageJson(name) ? tryParseJson(new TextDecoder().decode(bytes)) : undefined;
  if (typeof json !== "object" || json === null) return sha256(bytes);
  // The order of the keys stays, because it decides between the conditions of `exports`.
  const rest = Object.entries(json).filter(([field]) => !dependencyFields.has(field));
  return sha256(Buffer.from(JSON.stringify(rest)));
}
