import type { Messages } from "receipts/presentation/language/english.ts";
import { interpolate } from "receipts/presentation/language/messages.ts";
import { listChangedInputs } from "receipts/presentation/runs.ts";
import { describeRecording } from "../reading/recording.ts";
import {
  getRecordedSources,
  getRunById,
  getWithheldInputs,
  splitOutputs,
  splitStreams,
} from "./project.ts";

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
