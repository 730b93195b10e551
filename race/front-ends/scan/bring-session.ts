// Makes the later request of a pair work before the earlier one, if it only lacks its session there.

import { isServerError } from "../../database/session.ts";
import { isSameRequest, type ScannedRequest } from "./choose-races.ts";
import { enterState } from "./copies.ts";
import { findSecrets, hasPassword, isCredentialHeader } from "./find-secrets.ts";
import { type Racer, type RequestPair, raceRequests, toUndecided } from "./race-requests.ts";
import type { SavedState } from "./saved-states.ts";
import type { ScannedRace } from "./scan-result.ts";
import { type Row, type RowChange, selectsRow, toRowKey, touchesRowOf } from "./touched-rows.ts";

type Variant = { readonly pair: RequestPair; readonly note: string };

/** A shorter value of a header may occur in a response by coincidence. */
const tokenCharactersMin = 8;

/** Races a pair as it was recorded, or else with the later request's session. */
export async function racePair(racer: Racer, pair: RequestPair): Promise<ScannedRace | undefined> {
  return (await raceRequests(racer, pair)) ?? raceWithSession(racer, pair, raceRequests);
}

/** Passes variants of a pair to `run`, until one gives a race. */
export async function raceWithSession(
  racer: Racer,
  pair: RequestPair,
  run: typeof raceRequests,
): Promise<ScannedRace | undefined> {
  const [first, second] = pair;
  const known = findSecrets(first);
  if (findSecrets(second).every((secret) => known.includes(secret))) return undefined;
  const between = racer.recorded.filter(
    ({ number, before }) =>
      number > first.number && number < second.number && before.schema === first.before.schema,
  );
  for (const variant of [...withLogins(pair, between), ...withOldSession(pair, between)]) {
    try {
      await enterState(racer.copies, variant.pair[0].before);
    } catch (error) {
      await racer.copies.reader.disconnect();
      // A unique index may not allow the old and the new session together.
      if (isServerError(error)) continue;
      return { ...toUndecided(error), requests: pair, state: first.before };
    }
    const race = await run(racer, variant.pair);
    if (race !== undefined) return { ...race, notes: [...race.notes, variant.note] };
  }
  return undefined;
}

/** Adds to the starting state the writes on which the second request depends, unless they depend on the first. */
function withLogins(
  [first, second]: RequestPair,
  between: readonly ScannedRequest[],
): readonly Variant[] {
  const needed: ScannedRequest[] = [];
  for (const request of between.toReversed())
    if ([second, ...needed].some((later) => touchesRowOf(later, request))) needed.unshift(request);
  const absent = [first];
  let { before } = first;
  for (const request of needed) {
    const isDependent = absent.some((other) => looksUpNewRow(request, other));
    const state = isDependent ? undefined : applyChanges(before, request, first);
    if (state === undefined) absent.push(request);
    else before = state;
  }
  const numbers = needed.flatMap((request) =>
    absent.includes(request) ? [] : `#${request.number}`,
  );
  if (numbers.length === 0) return [];
  const note = `The race started with the writes of ${numbers.join(", ")}, which #${second.number} needs.`;
  return [{ pair: [{ ...first, before }, second], note }];
}

function looksUpNewRow({ references }: ScannedRequest, writer: ScannedRequest): boolean {
  const lookups = references.filter(({ conditions }) => conditions.length > 0);
  return [...writer.changes.values()].some((change) => !change.old && selectsRow(lookups, change));
}

/** Returns a state with a request's changes, or `undefined` if they do not fit it. The session of `kept` is not deleted. */
function applyChanges(
  state: SavedState,
  request: ScannedRequest,
  kept: ScannedRequest,
): SavedState | undefined {
  const rows = new Map(state.rows);
  const lookups = kept.references.filter(({ conditions }) => conditions.length > 0);
  for (const [key, change] of request.changes) {
    const table = state.schema.definition.tables[change.table];
    if (table === undefined || (!change.current && selectsRow(lookups, change))) continue;
    const tableRows = rows.get(table.name) ?? [];
    const stored = tableRows.find((row) => toRowKey(table, row) === key);
    const replacement = changeRow(stored, change);
    if (replacement === undefined) return undefined;
    rows.set(table.name, [...tableRows.filter((row) => row !== stored), ...replacement]);
  }
  const sequences = new Map(state.sequences);
  for (const [name, position] of request.after.sequences) {
    const isAhead = Number.parseFloat(position) >= Number.parseFloat(sequences.get(name) ?? "");
    if (isAhead && position !== request.before.sequences.get(name)) sequences.set(name, position);
  }
  return { ...state, rows, sequences };
}

/** Returns what replaces a row, or `undefined` if the change started from other values. A time may have differed. */
function changeRow(
  stored: Row | undefined,
  { old, current }: RowChange,
): readonly Row[] | undefined {
  if (current === undefined) return [];
  if (old === undefined || stored === undefined) return old === stored ? [current] : undefined;
  const fits = old.every(
    (value, index) =>
      value === current[index] || value === stored[index] || /^\d{4}-\d\d-\d\d /.test(`${value}`),
  );
  if (!fits) return undefined;
  return [current.map((value, index) => (value === old[index] ? (stored[index] ?? null) : value))];
}

/** Gives the second request the credentials of the first, as in two tabs, if its session has replaced that one. */
function withOldSession(
  [first, second]: RequestPair,
  between: readonly ScannedRequest[],
): readonly Variant[] {
  const known = findSecrets(first);
  const tokens = findSecrets({ ...second, path: "", body: "" }).filter(
    (secret) => secret.length >= tokenCharactersMin && !known.includes(secret),
  );
  const earlier = [first, ...between];
  const issuer = earlier.find(({ responseStart }) =>
    tokens.some((token) => responseStart?.includes(token)),
  );
  // A login may be that of another user. Unlike a rotation, it has a password or looks no session up.
  const looksUpSession = [...(issuer?.changes.values() ?? [])].some(({ table }) =>
    [first, issuer ?? first, second].every((request) => selectsFrom(request, table)),
  );
  if (!looksUpSession || earlier.some(hasPassword)) return [];
  const old = new Map(first.headers.filter(([name]) => isCredentialHeader(name)));
  const headers = second.headers.map(([name, value]) => [name, old.get(name) ?? value] as const);
  const request = { ...second, headers };
  if ([first, second].some((other) => isSameRequest(request, other))) return [];
  const note = `#${second.number} was sent with the session of #${first.number}, because its own did not exist yet.`;
  return [{ pair: [first, request], note }];
}

function selectsFrom({ references, indirectTables }: ScannedRequest, table: number): boolean {
  return (
    indirectTables.includes(table) ||
    references.some(
      (each) => each.table === table && each.action !== "insert" && each.action !== "delete",
    )
  );
}
