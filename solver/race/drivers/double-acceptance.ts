// Two requests may both be accepted although every serial order refuses one, and leave the tables of a serial order.
// That is harmless for a repeated delete. It is not if one caller's value is lost, or if each gets a credential.

import type { Difference } from "../common/violation.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, isEqual, listRowChanges } from "../result/diagnosis/row-changes.ts";
import { hasWrittenInStep } from "../scheduler/executed-step.ts";
import { maskComparedValue } from "../scheduler/varying.ts";
import type { Comparison } from "./serial-comparison.ts";
import type { Reply, Token } from "./serial-options.ts";
import type { FinishedRun, SerialRun } from "./serial-runs.ts";

/** A date with a time, or a Unix time from 2020 to 2036, with any fraction. */
const timePattern =
  /(\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d)(?:\.\d+)?|\b((?:1[6-9]|20)\d{8})(?:\d{3}|\d{6}|\.\d+)?\b/g;

/** Two stored times that are closer than this count as readings of the clock, and so as the same value. */
const clockMsMax = 60_000;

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
  const isExclusive = replies.every(
    ([raced, first, second]) => isAcceptedLike(raced, first) && !isAcceptedLike(second, first),
  );
  if (!isExclusive) return undefined;
  const describe = (harm: string) => ({
    subject: "the accepted requests",
    text: `both requests are accepted, ${harm}`,
  });
  const [credential, otherCredential] = replies.map((each) => findNewCredential(each, comparison));
  if (credential && otherCredential)
    return describe(`and each gets a new credential (${credential.name})`);
  const [column] = comparison.dbState.schema.tables.flatMap((table) =>
    listContestedColumns(table, [one, other], hasEachWritten(finished), comparison),
  );
  return column === undefined ? undefined : describe(`but ${column} keeps the value of only one`);
}

/** The class of the status counts too, because a form is accepted with a redirect, and refused with the status 200. */
function isAcceptedLike(reply: Reply | undefined, first: Reply | undefined): boolean {
  if (reply === undefined || reply.errors !== undefined || reply.status >= 400) return false;
  return Math.floor(reply.status / 100) === Math.floor((first?.status ?? 0) / 100);
}

/** Finds a token that is made for each accepted request. A request id is not one, because a refusal has it too. */
function findNewCredential(
  [raced, first, refused]: readonly (Reply | undefined)[],
  { dbState }: Comparison,
): Token | undefined {
  return raced?.tokens?.find(({ name, value, isDeclared }) => {
    if (refused?.tokens?.some((token) => token.name === name)) return false;
    if (dbState.initial.some((rows) => rows.some((row) => row.includes(value)))) return false;
    // A signed token may be the same for a whole second.
    return isDeclared || !first?.tokens?.some((token) => token.value === value);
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
 * Lists the columns in which the accepted requests of two serial orders store different values in the same row. With
 * `countsVarying`, an update with a varying value, such as a salted hash, counts too.
 */
function listContestedColumns(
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
  const columns = changes.flatMap(({ before, after }) => {
    // The rivals of an inserted row are all the rows that the other request inserts.
    const rivals = otherChanges.filter((other) => isEqual(other.before, before) && other.after);
    if (after === undefined || rivals.length === 0) return [];
    return [...keys.entries()].flatMap(([column, key]) => {
      const toText = (value: unknown) => {
        if (typeof value !== "string") return "null";
        if (runs.some(({ nameId }) => nameId(key, value))) return "a new id";
        return JSON.stringify(
          before && countsVarying ? value : maskComparedValue(value, masked.columns, key),
        );
      };
      const isLost = rivals.every(
        (rival) => !isSameValue(toText(after[column]), toText(rival.after?.[column])),
      );
      return isLost && !incidental.includes(column) ? column : [];
    });
  });
  return columns.map((column) => `${table.name}.${table.columns[column]}`);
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

function isSameValue(one: string, other: string): boolean {
  if (one.replace(timePattern, "") !== other.replace(timePattern, "")) return false;
  const [times = [], otherTimes = []] = [one, other].map((text) =>
    [...text.matchAll(timePattern)].map(([, date, seconds]) =>
      date === undefined ? Number(seconds) * 1000 : Date.parse(`${date.replace(" ", "T")}Z`),
    ),
  );
  return !times.some((time, index) => Math.abs(time - (otherTimes[index] ?? 0)) >= clockMsMax);
}
