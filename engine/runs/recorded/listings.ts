import { lstatSync } from "node:fs";
import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { finderFileName } from "../../audit/standalone/names.ts";
import { sha256 } from "../../bytes.ts";
import { isWithin, listParents } from "../../paths/globs.ts";
import { findGitIgnored } from "../../privacy/git-ignored.ts";
import { inRoot, root } from "../../project.ts";
import { isSearchable, type PathKind, type ProjectView } from "../inputs/project-view.ts";

// A command that lists a directory may depend on any name in it. A listing has the digests of the names that are
// not inputs, so that a report can warn when they change.

type Listing = NonNullable<NonNullable<Run["recorded"]>["listings"]>[number];

/** `add` may create it after the recording. */
const attributesFile = ".gitattributes";

/** Returns the run with the present listings of these directories. */
export function withListingsOf(run: Run, directories: Iterable<string>, view: ProjectView): Run {
  const listings = [...new Set(directories)].sort().map((name) => takeListing(run, name, view));
  const { listings: _, ...recorded } = run.recorded ?? {};
  return { ...run, recorded: { ...recorded, ...(listings.length > 0 && { listings }) } };
}

/** Returns the run with its listings brought up to date. The ignored entries of other machines stay known. */
export function withUpdatedListings(run: Run, view: ProjectView): Run {
  const listings = run.recorded?.listings?.map((before) => {
    if (isAbsentPrivateData(run, before.directory, view)) return before;
    const { ignored = [], ...now } = takeListing(run, before.directory, view);
    const all = [...new Set([...ignored, ...(before.ignored ?? [])])].sort();
    return { ...now, ...(all.length > 0 && { ignored: all }) };
  });
  return listings ? { ...run, recorded: { ...run.recorded, listings } } : run;
}

/**
 * Describes each change in the listed directories, such as `LICENSE is new`. The names may be private, so these are
 * not findings, which reach pages and comments.
 */
export function describeListingChanges(run: Run, view: ProjectView): readonly string[] {
  return (run.recorded?.listings ?? []).flatMap(({ directory, entries, ignored = [] }) => {
    if (isAbsentPrivateData(run, directory, view)) return [];
    const known = new Set([...entries, ...ignored]);
    const added = listOtherEntries(run, directory, view)
      .filter((name) => !known.has(hashName(name, view)) && !isEmptyDirectory(name, view))
      .map((name) => `${name} is new`);
    const present = new Set(view.listEntries(directory).map((name) => hashName(name, view)));
    // A listing of an earlier release may have Finder's file.
    present.add(hashEntry("file", path.posix.join(directory, finderFileName)));
    const isComplete = entries.every((digest) => present.has(digest));
    return isComplete ? added : [...added, `${directory}/ has lost an entry`];
  });
}

/** Returns the entries of a directory that neither are nor contain an input, except libraries and the files of receipts. */
export function listOtherEntries(run: Run, directory: string, view: ProjectView) {
  const inputs = new Set(run.materials.flatMap(({ name }) => [name, ...listParents(name)]));
  return view
    .listEntries(directory)
    .filter((name) => !inputs.has(name) && name !== attributesFile)
    .filter((name) => !run.dependencies?.includes(name))
    .filter((name) => view.getKind(name) === "file" || isSearchable(name));
}

/** Keeps the entries that git ignores apart, because a clone lacks them. */
function takeListing(run: Run, directory: string, view: ProjectView): Listing {
  const names = listOtherEntries(run, directory, view).filter((it) => !isEmptyDirectory(it, view));
  const ignored = findGitIgnored(names, root);
  const hashAll = (list: readonly string[]) => list.map((name) => hashName(name, view)).sort();
  const entries = hashAll(names.filter((name) => !ignored.has(name)));
  return { directory, entries, ...(ignored.size > 0 && { ignored: hashAll([...ignored]) }) };
}

/** Returns whether the run sees no file below a directory, such as an `out/` that has only its own outputs. */
function isEmptyDirectory(name: string, view: ProjectView): boolean {
  // lstat does not follow a symbolic link, which may lead to a directory that contains it.
  if (!lstatSync(inRoot(name), { throwIfNoEntry: false })?.isDirectory()) return false;
  return view.listEntries(name).every((entry) => isEmptyDirectory(entry, view));
}

/** A deploy may lack a whole directory of withheld inputs. */
function isAbsentPrivateData({ materials }: Run, directory: string, view: ProjectView): boolean {
  return (
    view.getKind(directory) === undefined &&
    materials.some((input) => isWithheld(input) && isWithin(input.name, directory))
  );
}

function hashName(name: string, view: ProjectView): string {
  return hashEntry(view.getKind(name), name);
}

function hashEntry(kind: PathKind | undefined, name: string): string {
  return sha256(Buffer.from(`${kind} ${name.normalize()}`)).slice(0, 16);
}
