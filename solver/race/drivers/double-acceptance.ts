// Two requests may both be accepted although every serial order refuses one, and leave the tables of a serial order.
// That is harmless for a repeated delete. It is not if one caller's value is lost, or if each gets a credential.

import type { Difference } from "../common/violation.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, isEqual, listRowChanges } from "../result/diagnosis/row-changes.ts";
import { hasWrittenInStep } from "../scheduler/executed-step.ts";
import { maskComparedValue } from "../scheduler/varying.ts";
import { getRedirectTarget } from "./redirect-target.ts";
import type { Comparison } from "./serial-comparison.ts";
import type { Reply, Token } from "./serial-options.ts";
import type { FinishedRun, SerialRun } from "./serial-runs.ts";

/** A date with a time, or a Unix time from 2020 to 2036, with any fraction. */
const timePattern =
  /(\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d)(?:\.\d+)?|\b((?:1[6-9]|20)\d{8})(?:\d{3}|\d{6}|\.\d+)?\b/g;

/** Two readings of the clock can differ by this much more than the time between them, because seconds are rounded. */
const roundingMs = 1000;

/** A shorter token may be an ordinary word. */
const longTokenLengthMin = 16;

/** Describes the harm, if both of two requests were accepted and each serial order refuses the second. */
export function findDoubleAcceptance(
  finished: FinishedRun,
  serialRuns: readonly SerialRun[],
  comparison: Comparison,
): Difference | undefined {
  const [one, other, third] = serialRuns;
  if (one === undefined || other === undefined || third !== undefined) return undefined;
  const read = (run: FinishedRun, call = -1) => comparison.readReply?.(run.executed.ended[call]);
  // For each call: its reply in the race, when it runs first, and when it runs second.
  const replies = serialRuns.map((run) =>
    [finished, run, run === one ? other : one].map((source) => read(source, run.order[0])),
  );
  const isRedirectedAway = serialRuns.map((run) => {
    const [raced, first, second] = [finished, run, run === one ? other : one].map((source) =>
      getRedirectTarget(source, run.order[0] ?? -1, comparison),
    );
    return raced === first && second !== first;
  });
  const isExclusive = replies.every(
    ([raced, first, second], index) =>
      isAcceptedLike(raced, first) && (!isAcceptedLike(second, first) || isRedirectedAway[index]),
  );
  if (!isExclusive) return undefined;
  const describe = (harm: string) => ({
    subject: "the accepted requests",
    text: `both requests are accepted, ${harm}`,
  });
  const [credential, otherCredential] = replies.map((each, call) =>
    findNewCredential(each, replies[1 - call] ?? [], comparison),
  );
  if (credential && otherCredential)
    return describe(`and each gets a new credential (${credential.name})`);
  const [loss] = comparison.dbState.schema.tables.flatMap((table) =>
    listLostValues(table, [one, other], hasEachWritten(finished), comparison),
  );
  return loss === undefined ? undefined : describe(`but ${loss}`);
}

/** The class of the status counts too, because a form is accepted with a redirect, and refused with the status 200. */
function isAcceptedLike(reply: Reply | undefined, first: Reply | undefined): boolean {
  if (reply === undefined || reply.errors !== undefined || reply.status >= 400) return false;
  return Math.floor(reply.status / 100) === Math.floor((first?.status ?? 0) / 100);
}

/** Finds a token that is made for each accepted request. A request id is not one, because a refusal has it too. */
function findNewCredential(
  [raced, first, refused]: readonly (Reply | undefined)[],
  [otherRaced, , otherRefused]: readonly (Reply | undefined)[],
  { dbState }: Comparison,
): Token | undefined {
  const [inFirst, inOtherRaced, inOtherRefused] = [first, otherRaced, otherRefused].map(
    (reply) => new Set(reply?.tokens?.map(({ value }) => value)),
  );
  // A short value that both callers get is a word, such as an error code.
  const isWord = (value: string, others?: ReadonlySet<string>) =>
    value.length < longTokenLengthMin && others?.has(value);
  const refusalNames = new Set(
    refused?.tokens?.filter(({ value }) => !isWord(value, inOtherRefused)).map(({ name }) => name),
  );
  return raced?.tokens?.find(({ name, value, isDeclared }) => {
    if (refusalNames.has(name) || isWord(value, inOtherRaced)) return false;
    // A signed token may be the same for a whole second.
    if (!isDeclared && inFirst?.has(value)) return false;
    return !dbState.initial.some((rows) => rows.some((row) => row.includes(value)));
  });
}

function hasEachWritten({ executed: { steps } }: FinishedRun): boolean {
  // Only the command tags count, because not every run observes its commits.
  const writes = steps.flatMap((step) =>
    step.responses.filter(([, response]) =>
      hasWrittenInStep({ ...step, observation: undefined }, response),
    ),
  );
  return new Set(writes.map(([call]) => call)).size > 1;
}

/**
 * Describes the columns in which the accepted requests of two serial orders store different values in the same row. With
 * `countsVarying`, an update with a varying value, such as a salted hash, counts too. That holds even for two
 * equal requests, because nothing tells a second hash of one password from a second code that was sent by mail.
 */
function listLostValues(
  table: SchemaTable,
  runs: readonly [SerialRun, SerialRun],
  countsVarying: boolean,
  { dbState, masked, ignoredOids }: Comparison,
): readonly string[] {
  if (ignoredOids.has(table.oid)) return [];
  const index = dbState.schema.tables.indexOf(table);
  const keys = getColumnKeys(table);
  const primaryKey = table.primaryKey.map((number) => table.numbers.indexOf(number));
  const [changes = [], otherChanges = []] = runs.map(({ tables }) =>
    listRowChanges(dbState.initial[index] ?? [], tables[index] ?? [], primaryKey),
  );
  const incidental = runs.flatMap((run) => listRefusalColumns(run, index, primaryKey));
  const clockMs = runs[1].period[1] - runs[0].period[0] + roundingMs;
  return changes.flatMap(({ before, after }) => {
    // The rivals of an inserted row are all the rows that the other request inserts.
    const rivals = otherChanges.filter((other) => isEqual(other.before, before) && other.after);
    if (after === undefined || rivals.length === 0) return [];
    return [...keys.entries()].flatMap(([column, key]) => {
      const toText = (value: unknown, isMasked: boolean) => {
        if (typeof value !== "string") return "null";
        if (runs.some(({ nameId }) => nameId(key, value))) return "a new id";
        return JSON.stringify(isMasked ? maskComparedValue(value, masked.columns, key) : value);
      };
      const differs = (isMasked: boolean, isSame: (one: string, other: string) => boolean) =>
        rivals.every(
          (rival) =>
            !isSame(toText(after[column], isMasked), toText(rival.after?.[column], isMasked)),
        );
      const name = `${table.name}.${table.columns[column]}`;
      if (incidental.includes(column)) return [];
      // The first serial order is repeated after the second, so a clock that moved between them is masked.
      if (differs(true, Object.is)) return `${name} keeps the value of only one`;
      return before &&
        countsVarying &&
        differs(false, (one, other) => isSameValue(one, other, clockMs))
        ? `${name} keeps the generated value (such as a token or salted hash) of only one`
        : [];
    });
  });
}

/** Lists the columns of a table that even the refused request writes, such as the address of the last visitor. */
function listRefusalColumns(
  { executed, order }: SerialRun,
  table: number,
  primaryKey: readonly number[],
): readonly number[] {
  return executed.steps.flatMap(({ participantIndex, observation }) => {
    const committed = participantIndex === order[1] ? observation?.committed : undefined;
    return listRowChanges(
      committed?.before[table] ?? [],
      committed?.after[table] ?? [],
      primaryKey,
    ).flatMap((change) =>
      change.before ? getChangedColumns(change) : [...(change.after?.keys() ?? [])],
    );
  });
}

/** Times that are at most `clockMs` apart count as the same reading of the clock. */
function isSameValue(one: string, other: string, clockMs: number): boolean {
  if (one.replace(timePattern, "") !== other.replace(timePattern, "")) return false;
  const [times = [], otherTimes = []] = [one, other].map((text) =>
    [...text.matchAll(timePattern)].map(([, date, seconds]) =>
      date === undefined ? Number(seconds) * 1000 : Date.parse(`${date.replace(" ", "T")}Z`),
    ),
  );
  return !times.some((time, index) => Math.abs(time - (otherTimes[index] ?? 0)) > clockMs);
}
