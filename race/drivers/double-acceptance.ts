// Two requests may both be accepted although every serial order refuses one, and leave the tables of a serial order.
// That is harmless for a repeated delete. It is not if one caller's value is lost, or if each gets a credential.

import { isDeepStrictEqual } from "node:util";
import { isEqualUpToClock } from "../common/times.ts";
import type { Difference, Violation } from "../common/violation.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, listRowChanges } from "../result/diagnosis/row-changes.ts";
import { hasWrittenInStep } from "../scheduler/executed-step.ts";
import { getColumnMask, maskComparedValue } from "../scheduler/varying.ts";
import { findLostToken, longTokenLengthMin } from "./lost-tokens.ts";
import { roundingMs } from "./masked-times.ts";
import { getRedirectTarget } from "./redirect-target.ts";
import type { Reply, Token } from "./reply.ts";
import {
  type Comparison,
  findMissingRefusal,
  findResponseDifference,
} from "./serial-comparison.ts";
import type { FinishedRun, SerialRun } from "./serial-runs.ts";

/** With the harm `response`, only the user can tell whether the second acceptance matters. */
type Acceptance = Pick<Violation, "harm" | "hasConstantToken"> & {
  readonly difference: Difference;
};

/**
 * Describes the harm, if both of two requests were accepted and each serial order refuses the second: by its status, by
 * the content of its response, or by leaving out the credential.
 */
export function findDoubleAcceptance(
  finished: FinishedRun,
  serialRuns: readonly SerialRun[],
  comparison: Comparison,
): Acceptance | undefined {
  const [one, other, third] = serialRuns;
  if (one === undefined || other === undefined || third !== undefined) return undefined;
  const read = (run: FinishedRun, call = -1) => comparison.readReply?.(run.executed.ended[call]);
  // For each call: its reply in the race, when it runs first, and when it runs second.
  const replies = serialRuns.map((run) =>
    [finished, run, run === one ? other : one].map((source) => read(source, run.order[0])),
  );
  const isRefusedByContent = serialRuns.map((run) =>
    hasRefusingContent([finished, run, run === one ? other : one], run.order[0] ?? -1, comparison),
  );
  const isExclusive = replies.every(
    ([raced, first, second], index) =>
      isAcceptedLike(raced, first) && (!isAcceptedLike(second, first) || isRefusedByContent[index]),
  );
  const describe = (harm: Violation["harm"], text: string) => ({
    harm,
    difference: { subject: "the accepted requests", text: `both requests are accepted, ${text}` },
  });
  const [tokens = [], otherTokens = []] = replies.map((each, call) =>
    isAcceptedLike(each[0], each[1])
      ? listGrantedTokens(each, replies[1 - call] ?? [], comparison)
      : [],
  );
  const isAlwaysGranted = (name: string) =>
    replies.every((each) =>
      each.slice(0, 2).every((reply) => reply?.tokens?.some((token) => token.name === name)),
    );
  const [credential, otherCredential] = [tokens, otherTokens].map((granted) =>
    granted.find(({ name, value, isDeclared, isNew, isShared }) => {
      if (!isExclusive && !(value.length >= longTokenLengthMin && isAlwaysGranted(name)))
        return false;
      // Two callers that are told the same id have agreed on a row.
      if (isShared && (!isExclusive || /id$/i.test(name))) return isDeclared;
      return isDeclared || isNew;
    }),
  );
  if (credential && otherCredential)
    return describe("accepted", `and each gets a new credential (${credential.name})`);
  const lostToken = hasEachWritten(finished) && findLostToken(finished, serialRuns, comparison);
  if (lostToken)
    return describe("accepted", `but one gets a value that is not stored (${lostToken})`);
  if (!isExclusive) return undefined;
  const [loss] = comparison.dbState.schema.tables.flatMap((table) =>
    listLostValues(table, [one, other], hasEachWritten(finished), comparison),
  );
  if (loss !== undefined) return describe("accepted", `but ${loss}`);
  return {
    ...describe("response", "which does harm if their responses grant something"),
    hasConstantToken: tokens.some(({ value }) => value.length >= longTokenLengthMin),
  };
}

/** Returns whether a call is answered in the race as when it runs first, and otherwise when it runs second. */
function hasRefusingContent(
  [raced, first, second]: readonly [FinishedRun, SerialRun, SerialRun],
  call: number,
  comparison: Comparison,
): boolean {
  const getTarget = (run: FinishedRun) => getRedirectTarget(run, call, comparison);
  if (getTarget(raced) !== getTarget(first)) return false;
  if (getTarget(second) !== getTarget(first)) return true;
  const differs = (run: FinishedRun) => findResponseDifference(run, first, call, comparison);
  const refusal = differs(second) ?? findMissingRefusal(raced, second, call, comparison);
  // A flag such as `created` is no acceptance if the request has then written nothing.
  return !differs(raced) && refusal !== undefined && hasEachWritten(raced);
}

/** The class of the status counts too, because a form is accepted with a redirect, and refused with the status 200. */
function isAcceptedLike(reply: Reply | undefined, first: Reply | undefined): boolean {
  if (reply === undefined || reply.errors !== undefined || reply.status >= 400) return false;
  return Math.floor(reply.status / 100) === Math.floor((first?.status ?? 0) / 100);
}

/**
 * Lists the tokens that only an accepted request gets. A request id is not one, because a refusal has it too. A token
 * `isNew` unless a serial order gave it too, and `isShared` if the other request got it too.
 */
function listGrantedTokens(
  [raced, first, refused]: readonly (Reply | undefined)[],
  [otherRaced, , otherRefused]: readonly (Reply | undefined)[],
  { dbState }: Comparison,
): readonly (Token & Record<"isNew" | "isShared", boolean>)[] {
  const has = (reply: Reply | undefined, value: string) =>
    reply?.tokens?.some((token) => token.value === value) === true;
  // A value that both refusals have may be a word, such as an error code.
  const isErrorCode = ({ value, isDeclared }: Token) =>
    has(otherRefused, value) &&
    (value.length < longTokenLengthMin || (!isDeclared && !has(first, value) && !/\d/.test(value)));
  const refusalNames = new Set(
    refused?.tokens?.filter((token) => !isErrorCode(token)).map(({ name }) => name),
  );
  return (raced?.tokens ?? []).flatMap((token) => {
    const { name, value } = token;
    const isShared = has(otherRaced, value);
    // A short value that both callers get is a word too.
    if (refusalNames.has(name) || (isShared && value.length < longTokenLengthMin)) return [];
    if (dbState.initial.some((rows) => rows.some((row) => row.includes(value)))) return [];
    return { ...token, isShared, isNew: !has(first, value) };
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
    const rivals = otherChanges.filter(
      (other) => isDeepStrictEqual(other.before, before) && other.after,
    );
    if (after === undefined || rivals.length === 0) return [];
    return [...keys.entries()].flatMap(([column, key]) => {
      const toText = (value: unknown, isMasked: boolean) => {
        if (typeof value !== "string") return "null";
        if (runs.some(({ nameId }) => nameId(key, value))) return "a new id";
        return JSON.stringify(
          isMasked ? maskComparedValue(value, getColumnMask(masked.columns, key)) : value,
        );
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
        differs(false, (one, other) => isEqualUpToClock(one, other, clockMs))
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
