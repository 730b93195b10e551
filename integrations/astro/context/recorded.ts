import { mapRecordedSources } from "@receipts/formats/engine/recorded-sources.ts";
import type { Messages } from "../language/english.ts";
import { interpolate } from "../language/messages.ts";
import { describeRecording, listChangedInputs } from "../reading/recording.ts";
import type { PublishedRun } from "../reading/runs.ts";
import {
  getPublishedRuns,
  getRunById,
  getWithheldInputs,
  splitOutputs,
  splitStreams,
} from "./project.ts";

const sourcesCache = new WeakMap<readonly PublishedRun[], ReadonlyMap<string, readonly string[]>>();

/** Returns the IDs of the recorded runs on which a run's result rests, including its own. */
export function getRecordedSources(id: string): readonly string[] {
  const runs = getPublishedRuns();
  const sources = sourcesCache.get(runs) ?? mapRecordedSources(runs.map(({ run }) => run));
  sourcesCache.set(runs, sources);
  return sources.get(id) ?? [];
}

/** Returns the inputs of a recorded run of which the site has only the digest, because they have changed since. */
export function getChangedInputs(id: string): ReadonlySet<string> {
  return new Set(listChangedInputs(getRunById(id)));
}

/** Returns what a reader must know about a run that is recorded, or depends on one. Empty for any other run. */
export function getRecordedNotes(
  id: string,
  messages: Messages,
  namesMax?: number,
): readonly string[] {
  const sources = getRecordedSources(id);
  if (sources.length === 0) return [];
  const published = getRunById(id);
  const { run } = published;
  const withheld = [
    ...run.materials.map(({ name }) => name).filter((name) => getWithheldInputs().has(name)),
    ...splitOutputs(run).withheld.map(({ name }) => name),
    ...splitStreams(run).withheld,
  ];
  const runs = sources.filter((each) => each !== id).join(messages.separator);
  return [
    ...describeRecording(published, withheld, messages, namesMax),
    ...(runs === "" ? [] : [interpolate(messages.dependsOnRecorded, { runs })]),
  ];
}
