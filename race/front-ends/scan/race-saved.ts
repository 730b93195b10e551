// Races a finding that `--save` has written.

import { RaceProblem } from "../../common/problem.ts";
import { isServerError } from "../../database/session.ts";
import type { RaceResult } from "../../result/race-result.ts";
import type { ApplicationCall } from "../applications/calls.ts";
import { formatStatus } from "../applications/http.ts";
import {
  type ApplicationOptions,
  bootServers,
  raceApplication,
} from "../applications/race-application.ts";
import type { SavedRecording } from "../applications/recording.ts";
import type { ApplicationSettings } from "../applications/settings.ts";
import type { ProxyState } from "../proxy/proxy-state.ts";
import { loadWhilePaused } from "./copies.ts";
import { loadSchema } from "./load-state.ts";
import { postponeExpiry, restoreAges } from "./postpone-expiry.ts";
import { adaptToRecording } from "./race-requests.ts";
import { createStateReader, type SavedState } from "./saved-states.ts";
import { hasOtherStatus, judgeRace } from "./scan-result.ts";
import { writesWhenLast } from "./skipped-writes.ts";

const expiryAdvice =
  "A session, a token or the period of a limit may have expired: scan again with --save.";

/** Adapts the saved rows to the time that has passed. */
type Renew = (state: SavedState) => SavedState;

/** Races a finding with its expiry times postponed. If its requests do not work, tries again with all recent times moved. */
export async function raceSavedFinding(
  socketDirectory: string,
  settings: ApplicationSettings,
  saved: SavedRecording,
  options: ApplicationOptions,
): Promise<RaceResult> {
  const { recordedAt, timeZone, values } = saved;
  const recording = { ...saved, values: { ...(timeZone && { TZ: timeZone }), ...values } };
  const race = (renew: Renew) =>
    raceRenewed(socketDirectory, { ...settings, recording }, options, renew);
  const restore = (state: SavedState) => restoreAges(state, recordedAt, timeZone);
  let loaded: SavedState | undefined;
  try {
    return await race((state) => {
      loaded = state;
      return postponeExpiry(state, recordedAt) ?? state;
    });
  } catch (error) {
    if (!(error instanceof RaceProblem) || loaded === undefined) throw error;
    const fail = (): never => {
      if (error instanceof SavedFindingError || options.mode?.interceptor) throw error;
      throw new RaceProblem(`${error.message}\n${expiryAdvice}`);
    };
    if (restore(loaded) === undefined) return fail();
    return race((state) => restore(state) ?? state).catch((second: unknown) => {
      if (second instanceof RaceProblem) return fail();
      throw second;
    });
  }
}

/** A problem whose message already says what to do about the file. */
class SavedFindingError extends RaceProblem {}

async function raceRenewed(
  socketDirectory: string,
  settings: ApplicationSettings & { readonly recording: SavedRecording },
  options: ApplicationOptions,
  renew: Renew,
): Promise<RaceResult> {
  const { recording } = settings;
  // A call that the user has added has no recorded status.
  const recorded = settings.calls.map((call) =>
    "method" in call ? call.recorded?.status : undefined,
  );
  const statuses = recorded.filter((status) => status !== undefined);
  const race = await raceApplication(socketDirectory, settings, {
    ...options,
    adaptBackend: (backend) => ({
      ...adaptToRecording(backend, statuses),
      notes: { ...backend.notes },
    }),
    boot: (proxy, calls) =>
      bootWithRows(proxy, calls, recording, renew).catch((error: unknown) => {
        throw isServerError(error) ? createMisfitError(error.message) : error;
      }),
  });
  const mayPass = !["broken", "undecided"].includes(judgeRace(race));
  if (mayPass && options.mode?.replay === undefined) assertRepeated(race, recorded, recording);
  return race;
}

/** Throws unless each request has worked as recorded in some interleaving. A rejected request may write too. */
function assertRepeated(
  race: RaceResult,
  statuses: readonly (number | undefined)[],
  { changedTables, hasRejection, skippedWrites = [] }: SavedRecording,
): void {
  const { levels, tables, transactions } = race;
  const outcomes = levels.flatMap((level) => level.outcomes);
  const refuse = (problem: string, pointer: string) => {
    throw new SavedFindingError(
      `${problem}, so the finding was not tested. ${expiryAdvice} If the application has changed in that way, edit ${pointer} in the settings file.`,
    );
  };
  for (const [index, name] of transactions.entries()) {
    const status = statuses[index] && formatStatus(statuses[index]);
    if (status && !outcomes.some((outcome) => outcome.statuses?.[index] === status))
      refuse(`${name} never gets the recorded ${status}`, `/calls/${name}/status`);
  }
  if (hasRejection && !hasOtherStatus(outcomes, statuses))
    refuse("Neither request is rejected after the other any more", "/recording/hasRejection");
  for (const write of skippedWrites) {
    const writes = writesWhenLast(race, write);
    if (writes === false) continue;
    refuse(
      writes
        ? `${write.call} now changes ${write.table} even after the other request`
        : `No serial order ends with a call named ${write.call}`,
      "/recording/skippedWrites",
    );
  }
  const unchanged = changedTables.find((name) => !tables.some((table) => table.name === name));
  if (unchanged !== undefined)
    refuse(`The requests no longer change the table ${unchanged}`, "/recording/changedTables");
}

/** Starts the servers on the saved rows. The schema is the application's current one, so a migration can be the fix. */
async function bootWithRows(
  proxy: ProxyState,
  calls: readonly ApplicationCall[],
  recording: SavedRecording,
  renew: Renew,
): Promise<void> {
  const reader = createStateReader(proxy.address);
  const findMissingTable = async () => {
    const { rows } = await reader.read();
    return Object.entries(recording.tables).find(
      ([name, table]) => !rows.has(name) && table.rows.length > 0,
    )?.[0];
  };
  const load = async () =>
    loadWhilePaused({ proxy, reader }, renew(toState(recording, await reader.read())));
  try {
    if (recording.schema !== undefined)
      await loadSchema(proxy.address, { dump: { ok: true, value: recording.schema } });
    if ((await findMissingTable()) !== undefined) {
      // The server may create the tables when it starts.
      await bootServers(proxy, calls);
      await Promise.all(calls.map(({ stop }) => stop()));
      const missing = await findMissingTable();
      if (missing !== undefined) throw createMisfitError(`the table ${missing} does not exist`);
    }
    // A server may both read and write rows when it starts.
    await load();
    await bootServers(proxy, calls);
    await load();
  } finally {
    await reader.disconnect();
  }
}

/** Returns the saved rows as a state of the current schema. New tables keep their rows, and new columns get defaults. */
function toState({ tables, sequences }: SavedRecording, current: SavedState): SavedState {
  const { definition } = current.schema;
  const saved = new Map(Object.entries(tables));
  const savedTables = definition.tables.flatMap((table) => {
    const columns = saved.get(table.name)?.columns;
    return columns === undefined ? [] : { ...table, columns, generated: [] };
  });
  return {
    schema: { ...current.schema, definition: { ...definition, tables: savedTables } },
    rows: new Map([...saved].map(([name, { rows }]) => [name, rows])),
    sequences: new Map(Object.entries(sequences).filter(([name]) => current.sequences.has(name))),
  };
}

function createMisfitError(cause: string): RaceProblem {
  return new SavedFindingError(
    `The saved rows do not fit the application's schema: ${cause}. Edit /recording/tables in the settings file, or scan again with --save.`,
  );
}
