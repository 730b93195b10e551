import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { listResolvedPaths } from "../../git/repositories.ts";
import { findIgnoreRules } from "../../git/rules.ts";
import { isGlob, isWithin, listParents } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, root } from "../../project.ts";
import { createFinding, type Finding } from "../comparison/finding.ts";
import { isSearchable, type ProjectView } from "../inputs/project-view.ts";

// A command that lists a directory may depend on any name in it. A listing pins the names that are not inputs.

type Listing = NonNullable<NonNullable<Run["recorded"]>["listings"]>[number];

export type ListingChange = { readonly directory: string; readonly finding: Finding };

/** `shared` if a clone has the entry, `ignored` if it is a git-ignored one that counts. */
type Presence = "shared" | "ignored" | undefined;

/** `add` may create it after the recording. */
const attributesFile = ".gitattributes";

const messages = {
  added: "is new in a directory that the result may depend on",
  gone: "has lost an entry since the recording, or one is not committed",
};

/** Returns the run with the present listings of these directories. */
export function withListingsOf(run: Run, directories: Iterable<string>, view: ProjectView): Run {
  const listings = [...new Set(directories)].sort().map((name) => takeListing(run, name, view));
  const { listings: _, ...recorded } = run.recorded ?? {};
  return { ...run, recorded: { ...recorded, ...(listings.length > 0 && { listings }) } };
}

/** Returns the run with its listings brought up to date. The ignored entries of other machines stay known. */
export function withConfirmedListings(run: Run, view: ProjectView): Run {
  const listings = run.recorded?.listings?.map((before) => {
    if (isAbsentPrivateData(run, before.directory, view)) return before;
    const { ignored = [], ...now } = takeListing(run, before.directory, view);
    const all = [...new Set([...ignored, ...(before.ignored ?? [])])].sort();
    return { ...now, ...(all.length > 0 && { ignored: all }) };
  });
  return listings ? { ...run, recorded: { ...run.recorded, listings } } : run;
}

/** Returns a change for each new entry, and for each directory that has lost one. */
export function findListingChanges(run: Run, view: ProjectView): readonly ListingChange[] {
  return (run.recorded?.listings ?? []).flatMap(({ directory, entries, ignored = [] }) => {
    if (isAbsentPrivateData(run, directory, view)) return [];
    const known = new Set([...entries, ...ignored]);
    const unknown = listOtherEntries(run, directory, view).filter(
      (name) => !known.has(hashName(name, view)),
    );
    const findings = [...findPresences(run, directory, unknown, view)]
      .filter(([, presence]) => presence !== undefined)
      .map(([name]) => createFinding("changed-listing", "material", name, messages.added));
    const present = new Set(view.listEntries(directory).map((name) => hashName(name, view)));
    if (entries.some((digest) => !present.has(digest)))
      findings.push(createFinding("changed-listing", "material", `${directory}/`, messages.gone));
    return findings.map((finding) => ({ directory, finding }));
  });
}

/** Returns the listed entries that are present here, and that a clone must have too. No run writes them. */
export function listRequiredEntries(run: Run, view: ProjectView): readonly string[] {
  return (run.recorded?.listings ?? []).flatMap(({ directory, entries }) => {
    const required = new Set(entries);
    return view
      .listEntries(directory)
      .filter((name) => required.has(hashName(name, view)) && view.getProducers(name).length === 0);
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

/**
 * Returns the directories to pin if no trace shows which ones were listed: the run's own, those that its entry names,
 * and those that lead to them. One above the run's own counts only if it has an input or a glob itself.
 */
export function listPossiblyListed(run: Run): readonly string[] {
  const { directory, materials, globs = [], directories = [] } = run;
  const bases = globs.map((glob) => listParents(glob).findLast((it) => !isGlob(it)) ?? ".");
  const named = [...materials.map(({ name }) => path.posix.dirname(name)), ...bases];
  const all = [directory, ...named, ...directories];
  return [...all, ...all.flatMap(listParents).filter((name) => !isWithin(directory, name))];
}

function takeListing(run: Run, directory: string, view: ProjectView): Listing {
  const all = [...findPresences(run, directory, listOtherEntries(run, directory, view), view)];
  const list = (wanted: Presence) =>
    all.flatMap(([name, presence]) => (presence === wanted ? hashName(name, view) : [])).sort();
  const ignored = list("ignored");
  return { directory, entries: list("shared"), ...(ignored.length > 0 && { ignored }) };
}

/**
 * Ignored entries differ between machines, so one counts only if it resembles an input: it is a file beside an ignored
 * input, or the rule that ignores an input ignores it too. git keeps no directories, so one counts as its content does.
 */
function findPresences(run: Run, directory: string, entries: readonly string[], view: ProjectView) {
  const inputs = run.materials.map(({ name }) => name).filter((name) => isBelow(name, directory));
  const ignoredInputs = findRules(entries.length > 0 ? inputs : []);
  const inputRules = new Set(ignoredInputs.values());
  const places = new Set([...ignoredInputs.keys()].map((name) => path.posix.dirname(name)));
  const getIgnoredPresence = (name: string, rule: string | symbol): Presence => {
    const isBesideInput = view.getKind(name) === "file" && places.has(path.posix.dirname(name));
    return isBesideInput || inputRules.has(rule) ? "ignored" : undefined;
  };
  const getDirectoryPresence = (name: string, above: readonly string[]): Presence => {
    // A symbolic link may lead to a directory that contains it.
    const real = resolveRealPath(inRoot(name));
    if (above.includes(real)) return "shared";
    let found: Presence;
    for (const [, presence] of classify(listOtherEntries(run, name, view), [...above, real])) {
      if (presence === "shared") return presence;
      found ??= presence;
    }
    return found;
  };
  function* classify(
    names: readonly string[],
    above: readonly string[],
  ): Generator<readonly [string, Presence]> {
    // The manifest puts another run's output in its place on every machine.
    const rules = findRules(names.filter((name) => view.getProducers(name).length === 0));
    for (const name of names) {
      const rule = rules.get(name);
      if (rule !== undefined) yield [name, getIgnoredPresence(name, rule)];
      else
        yield [name, view.getKind(name) === "file" ? "shared" : getDirectoryPresence(name, above)];
    }
  }
  return classify(entries, []);
}

/** Returns the rule by which git ignores each name, if it does. */
function findRules(names: readonly string[]): ReadonlyMap<string, string | symbol> {
  if (names.length === 0) return new Map();
  const top = resolveRealPath(root);
  const paths = names.map((name) => [name, listResolvedPaths(name, top)] as const);
  const rules = findIgnoreRules(
    paths.flatMap(([, files]) => files),
    top,
  );
  return new Map(
    paths.flatMap(([name, files]) => {
      const rule = files.map((file) => rules.get(file)).find((each) => each !== undefined);
      return rule === undefined ? [] : [[name, rule] as const];
    }),
  );
}

/** A deploy may lack a whole directory of withheld inputs. */
function isAbsentPrivateData({ materials }: Run, directory: string, view: ProjectView): boolean {
  return (
    view.getKind(directory) === undefined &&
    materials.some((input) => isWithheld(input) && isBelow(input.name, directory))
  );
}

function isBelow(name: string, directory: string): boolean {
  return directory === "." || isWithin(name, directory);
}

function hashName(name: string, view: ProjectView): string {
  return sha256(Buffer.from(`${view.getKind(name)} ${name.normalize()}`)).slice(0, 16);
}
