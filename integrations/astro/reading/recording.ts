import type { Messages } from "receipts/presentation/language/english.ts";
import { interpolate } from "receipts/presentation/language/messages.ts";
import type { PublishedRun } from "receipts/presentation/runs.ts";

const commitLength = 12;

/**
 * Returns the sentences that say when, where and from what a run was recorded. `withheld` are the names of its withheld
 * files. A list is cut after `namesMax` names.
 */
export function describeRecording(
  published: PublishedRun,
  withheld: readonly string[],
  messages: Messages,
  namesMax = Infinity,
): readonly string[] {
  const { recorded, environment = [] } = published.run;
  if (recorded === undefined) return [];
  const { date, machine, commit, historical, network } = recorded;
  const secrets = environment.filter(({ value }) => value === undefined).map(({ name }) => name);
  const hidden = [...withheld, ...secrets];
  const origin = commit
    ? interpolate(commit.clean ? messages.recordedAt : messages.recordedAtUnclean, {
        commit: commit.sha.slice(0, commitLength),
      })
    : messages.recordedWithoutCommit;
  return [
    date && interpolate(messages.recordedOn, { date }),
    machine && interpolate(messages.recordedMachine, machine),
    network && messages.recordedNetwork,
    historical && origin,
    hidden.length > 0 && listNames(messages.recordedWithheld, hidden, messages, namesMax),
  ].filter((sentence) => typeof sentence === "string");
}

/** Fills a message's `{names}` with the first `namesMax` names, and counts the others. */
export function listNames(
  template: string,
  names: readonly string[],
  messages: Messages,
  namesMax: number,
): string {
  const count = names.length - namesMax;
  const shown = [
    ...names.slice(0, namesMax),
    ...(count > 0 ? [interpolate(messages.more, { count })] : []),
  ];
  return interpolate(template, { names: shown.join(messages.separator) });
}
