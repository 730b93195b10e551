import { existsSync, lstatSync, readlinkSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin } from "../../paths/globs.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { root } from "../../project.ts";
import { findEnclosingDependency } from "./dependencies.ts";
import { isNeverInput } from "./project-view.ts";

// A symbolic link between two places in the project stays a link in a workspace, and the file behind it is an input
// under its real name, because privacy is decided by that name. Any other link is replaced by the file or directory that
// it leads to, because a workspace does not have its target.

export type Link = NonNullable<Run["links"]>[number];

/** A path without links, and the links that led to it. */
export type ResolvedPath = { readonly name: string; readonly links: readonly Link[] };

/** A longer chain is left unresolved, which ends a cycle of links. Linux gives up on it too. */
const chainLengthMax = 40;

/** Follows the links in a path. `getTarget` returns undefined for a name that is no link. */
export function followLinks(
  start: string,
  getTarget: (name: string) => string | undefined,
): ResolvedPath {
  const links: Link[] = [];
  let name = start;
  while (links.length < chainLengthMax) {
    // A target may itself lead through a link, so each search starts at the project's root.
    const link = findFirstLink(name, getTarget);
    if (link === undefined) break;
    links.push(link);
    name = link.target + name.slice(link.name.length);
  }
  return { name, links };
}

/**
 * Follows the project's links in a path, as a run sees them. A link stays replaced if the run lists files at or below
 * its name, as runs of earlier releases do, because the run's digests are stored under those names.
 */
export function resolveLinks(name: string, run: Run): ResolvedPath {
  const isReplaced = (link: string) =>
    !run.links?.some((each) => each.name === link) &&
    [
      ...run.materials.map((input) => input.name),
      ...run.products.map((output) => getOutputPath(run, output)),
      ...(run.directories ?? []),
      ...(run.temporary ?? []),
    ].some((each) => isWithin(each, link));
  // The links behind a replaced one are replaced too, because the workspace has a copy there.
  let isInCopy = false;
  return followLinks(name, (each) => {
    if (isInCopy || !isLink(each)) return undefined;
    const target = isReplaced(each) ? undefined : readProjectLink(each);
    isInCopy = target === undefined;
    return target;
  });
}

/** Returns a run with further links. One that it has already gets the new target. */
export function withLinks(run: Run, added: readonly Link[]): Run {
  if (added.length === 0) return run;
  const byName = new Map([...(run.links ?? []), ...added].map((link) => [link.name, link]));
  return { ...run, links: [...byName.values()].sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

/** Returns a run with the targets that its links have today, and without those that are gone. */
export function withCurrentLinks({ links = [], ...run }: Run): Run {
  const current = links.flatMap(({ name }) => {
    const target = isLink(name) ? readProjectLink(name) : undefined;
    return target === undefined ? [] : [{ name, target }];
  });
  return withLinks(run, current);
}

/** Finds the outermost link in a path. */
function findFirstLink(
  start: string,
  getTarget: (name: string) => string | undefined,
): Link | undefined {
  const parts = start.split("/");
  for (const index of parts.keys()) {
    const name = parts.slice(0, index + 1).join("/");
    const target = getTarget(name);
    if (target !== undefined) return { name, target };
  }
  return undefined;
}

function isLink(name: string): boolean {
  try {
    return lstatSync(path.join(root, name), { throwIfNoEntry: false })?.isSymbolicLink() === true;
  } catch {
    return false;
  }
}

/** Returns the target of a link as a name in the project, unless it leads out of the project's sources. */
function readProjectLink(name: string): string | undefined {
  const top = resolveRealPath(root);
  const file = path.join(top, name);
  const named = path.resolve(path.dirname(file), readlinkSync(file));
  const target = path.relative(isWithin(named, top) ? top : root, named);
  const real = existsSync(file) ? path.relative(top, resolveRealPath(file)) : target;
  // A `..` after another link does not lead where its text suggests.
  if (resolveRealPath(path.join(top, target)) !== path.join(top, real)) return undefined;
  const isSource = (each: string) =>
    each !== "" &&
    !isWithin(each, "..") &&
    !isNeverInput(each) &&
    findEnclosingDependency(each) === undefined;
  return [name, target, real].every(isSource) ? target : undefined;
}
