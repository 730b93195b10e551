import type { Run } from "@receipts/formats/engine/manifest.ts";
import { everyFile, isWithin, matchesGlob } from "../../paths/globs.ts";
import type { Observation } from "./observe.ts";

// Tells the files that a command reads from those that it, or git, only looks at.

/** Returns an observation without git's accesses to the working tree. */
export function withoutGitAccesses(observation: Observation): Observation {
  const { accesses } = observation;
  if (accesses === undefined) return observation;
  const repository = [...accesses.project].filter(([name]) => isWithin(name, ".git"));
  const project = new Map([...accesses.withoutGit, ...repository]);
  return { ...observation, used: project, accesses: { ...accesses, project } };
}

/** Lists in `unread` the inputs that the command did not read, unless its entry `before` had them as ordinary inputs. */
export function withUnreadInputs(extended: Run, before: Run, observation: Observation): Run {
  const { unread: listed = [], ...run } = extended;
  const { used } = withoutGitAccesses(observation);
  const known = new Set(before.materials.map(({ name }) => name));
  const isNamed = (name: string) =>
    known.has(name) || before.globs?.some((glob) => glob !== everyFile && matchesGlob(glob, name));
  const unread = run.materials
    .filter(({ name, from }) => from === undefined && !used?.get(name)?.uses.has("read"))
    .map(({ name }) => name)
    .filter((name) => !isNamed(name) || listed.includes(name));
  return unread.length === 0 ? run : { ...run, unread };
}

/** Takes the new inputs that a command has read out of `unread`, where a glob has put them beside an unread match. */
export function withReadInputs(extended: Run, used: Observation["used"]): Run {
  const { unread: listed = [], ...run } = extended;
  const accepted = new Set(run.materials.flatMap(({ name, digest }) => (digest ? name : [])));
  const unread = listed.filter((name) => accepted.has(name) || !used?.get(name)?.uses.has("read"));
  if (unread.length === listed.length) return extended;
  return unread.length === 0 ? run : { ...run, unread };
}
