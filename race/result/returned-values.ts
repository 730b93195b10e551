// Turns the return value of a function into a fact that can be compared with that of a serial order.

import { types } from "node:util";
import type { CallOutcome } from "../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import { newIdMarker } from "./embedded-ids.ts";
import type { RowFact } from "./facts.ts";

/** A primitive in a value, with a path such as `.items.0.name`. */
type Leaf = { readonly path: string; readonly type: string; readonly text: string };

/**
 * The parts of return values that differ between two runs of a serial order. Each order has its own, because a call may
 * return a token in one, and a refusal in another.
 */
export type VaryingReturns = Set<string>;

const variesMarker = "(varies)";
const opaqueMarker = "(not comparable)";

const leavesByOutcome = new WeakMap<CallOutcome, readonly Leaf[]>();

/** Returns the leaves of a call's return value as it was when first read, because a later run may change an object. */
export function readReturnedLeaves(outcome: CallOutcome | undefined): readonly Leaf[] {
  if (outcome?.ok !== true) return [];
  const leaves = leavesByOutcome.get(outcome) ?? listLeaves(outcome.value, "", []);
  leavesByOutcome.set(outcome, leaves);
  return leaves;
}

/** Records what differs between the return values in two runs of one serial order. */
export function learnVaryingReturns(
  one: ExecutedInterleaving,
  other: ExecutedInterleaving,
  varying: VaryingReturns,
): void {
  for (const call of one.ended.keys()) {
    const [first = [], second = []] = [one, other].map(({ ended }) =>
      readReturnedLeaves(ended[call]),
    );
    const key = toCallKey(one, call);
    if (first.length !== second.length) varying.add(key);
    for (const [index, leaf] of first.entries()) {
      const counterpart = second[index];
      if (leaf.path !== counterpart?.path) varying.add(key);
      else if (leaf.text !== counterpart.text)
        varying.add(toLeafKey(key, leaf)).add(toLeafKey(key, counterpart));
    }
  }
}

/** Returns a call's return value, masked for the comparison with `serial`. Each row has a path and a value. */
export function getReturnFact(
  { ended }: ExecutedInterleaving,
  call: number,
  serial: ExecutedInterleaving,
  varying: VaryingReturns,
): RowFact {
  const key = toCallKey(serial, call);
  const rows = varying.has(key)
    ? [["", variesMarker]]
    : readReturnedLeaves(ended[call]).map((leaf) => [
        leaf.path,
        varying.has(toLeafKey(key, leaf)) ? variesMarker : leaf.text,
      ]);
  return { text: JSON.stringify([["returns", call], rows]), ids: [], rows };
}

/** Returns whether a call's return value shows enough of its outcome to stand for its query results. */
export function isInformative(
  { rows, ids }: RowFact,
  { ended }: ExecutedInterleaving,
  call: number,
): boolean {
  const texts = rows.map(([, text]) => String(text));
  if (texts.includes(opaqueMarker)) return false;
  const blanks = ["undefined", variesMarker, newIdMarker, `"${newIdMarker}"`];
  if (texts.some((text) => !blanks.includes(text))) return true;
  // An id alone says nothing, but two calls that return the same one have agreed on a row.
  const values = ended.map((outcome) => JSON.stringify(readReturnedLeaves(outcome)));
  const hasId = ids.length > 0 || /(?:-[\da-f]{4}){4}/i.test(values[call] ?? "");
  return hasId && values.filter((value) => value === values[call]).length > 1;
}

/** Returns whether a value in a return fact is neither masked nor an instance of a class. */
export function isComparable(text: string): boolean {
  return text !== variesMarker && text !== opaqueMarker;
}

function toCallKey({ steps }: ExecutedInterleaving, call: number): string {
  return `${[...new Set(steps.map(({ participantIndex }) => participantIndex))]} ${call}`;
}

/** The type is part of the key, so that null does not pass for a token. */
function toLeafKey(callKey: string, { path, type }: Leaf): string {
  return `${callKey} ${type} ${path}`;
}

function listLeaves(value: unknown, path: string, ancestors: readonly unknown[]): readonly Leaf[] {
  const toLeaf = (text: string) => [{ path, type: typeof value, text }];
  if (typeof value === "string") return toLeaf(JSON.stringify(value));
  if (typeof value === "function" || ancestors.includes(value)) return toLeaf(opaqueMarker);
  if (typeof value !== "object" || value === null) return toLeaf(String(value));
  const descend = (part: unknown, step = "") =>
    listLeaves(part, `${path}${step}`, [...ancestors, value]);
  try {
    if (types.isUint8Array(value)) return descend(Buffer.from(value).toString("hex"));
    if ("toJSON" in value && typeof value.toJSON === "function") return descend(value.toJSON());
    if (types.isMap(value) || types.isSet(value)) return descend([...value]);
    const members = listMembers(value);
    if (members === undefined) return toLeaf(opaqueMarker);
    if (members.length === 0) return toLeaf(Array.isArray(value) ? "[]" : "{}");
    return members.flatMap(([name, member]) => descend(member, `.${name}`));
  } catch {
    // A getter or `toJSON` has thrown.
    return toLeaf(opaqueMarker);
  }
}

/** Returns `undefined` for an instance of a class, which may have private state. */
function listMembers(value: object): readonly (readonly [string | number, unknown])[] | undefined {
  if (Array.isArray(value)) return [...value.entries()];
  // Jest runs a test with an `Object` of its own.
  const isPlain = Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
  return isPlain
    ? Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))
    : undefined;
}
