import { fromBigInt, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { expectData, expectInt, getDataField, listToArray, toList } from "../../program/values.ts";
import { joinKeyParts } from "./composite-key.ts";
import type { FieldReference, KeyPart, LegSide, Movement, RuleOperation } from "./rules.ts";

// These functions read an input as data, and evaluate no Bosatsu.

/** One change to one key. An operation's legs may name a key several times. */
export type Leg = {
  readonly key: string;
  readonly delta: Int;
  /** The declared side of a zero leg, if its operation has `allowZero`. Any other zero leg has no side. */
  readonly zeroSide?: LegSide;
};

/** Returns an operation's legs in the order of the rules: for each movement and item, debits before credits. */
export function listRuleLegs(
  { movements, zeroAmounts }: RuleOperation,
  input: Value,
): readonly Leg[] {
  const legs: Leg[] = [];
  const addLeg = (key: string, delta: Int, zeroSide: LegSide) =>
    legs.push(delta === 0 && zeroAmounts === "all" ? { key, delta, zeroSide } : { key, delta });
  for (const movement of movements) {
    for (const item of listItems(movement, input)) {
      const amount = readAmount(movement, input, item);
      for (const parts of movement.takes)
        addLeg(readKey(parts, input, item), subtract(0, amount), "takes");
      for (const parts of movement.adds) addLeg(readKey(parts, input, item), amount, "adds");
    }
  }
  return legs;
}

/** Returns the side whose conditions apply to a leg. */
export function getLegSide({ delta, zeroSide }: Leg): LegSide | undefined {
  if (delta === 0) return zeroSide;
  return delta < 0 ? "takes" : "adds";
}

/** Returns the name of the requirement that the input's amounts fail, if any. Such an operation is refused. */
export function findFailedRequirement(
  { movements, zeroAmounts }: RuleOperation,
  input: Value,
): string | undefined {
  const [minimum, wording] = zeroAmounts === "none" ? [1, "above 0"] : [0, "at least 0"];
  let hasEnough = false;
  for (const movement of movements) {
    for (const item of listItems(movement, input)) {
      const amount = readAmount(movement, input, item);
      if (amount < minimum && typeof movement.amount !== "bigint")
        return `${movement.amount.path} ${wording}`;
      hasEnough ||= amount > 0 || zeroAmounts === "all";
    }
  }
  if (hasEnough) return undefined;
  // Without a leg, no condition would be tested and no write would have a row.
  return zeroAmounts === "all" ? "at least one item" : "an amount above 0";
}

/** Returns the input with each field that is a part of a key changed. `position` is the part's index in its key. */
export function mapKeyFields(
  { movements }: RuleOperation,
  input: Value,
  change: (text: string, position: number) => string,
): Value {
  let changed = input;
  for (const movement of movements) {
    const { list = 0, takes, adds } = movement;
    for (const [position, part] of [...takes, ...adds].flatMap((parts) => [...parts.entries()])) {
      if (typeof part === "string") continue;
      const changeIn = (struct: Value) =>
        replaceField(struct, part.position, change(readKeyPart(part, struct, struct), position));
      changed = part.isInItem
        ? replaceField(changed, list, toList(listItems(movement, changed).map(changeIn)))
        : changeIn(changed);
    }
  }
  return changed;
}

function replaceField(struct: Value, position: number, value: Value): Value {
  const [tag, ...fields] = expectData(struct);
  return [tag, ...fields.with(position, value)];
}

/** Returns the items that a movement is repeated for. Without a list, it happens once. */
function listItems({ list }: Movement, input: Value): readonly Value[] {
  return list === undefined ? [input] : listToArray(getDataField(expectData(input), list + 1));
}

function readAmount({ amount }: Movement, input: Value, item: Value): Int {
  return typeof amount === "bigint"
    ? fromBigInt(amount)
    : expectInt(readField(amount, input, item));
}

function readKey(parts: readonly KeyPart[], input: Value, item: Value): string {
  const [first = ""] = parts;
  if (parts.length === 1) return readKeyPart(first, input, item);
  return joinKeyParts(parts.map((part) => readKeyPart(part, input, item)));
}

function readKeyPart(part: KeyPart, input: Value, item: Value): string {
  const text = typeof part === "string" ? part : readField(part, input, item);
  if (typeof text !== "string") throw new TypeError(`a key is ${typeof text}`);
  return text;
}

/** Reads a field of a struct, whose first element is its constructor tag. */
function readField({ isInItem, position }: FieldReference, input: Value, item: Value): Value {
  return getDataField(expectData(isInItem ? item : input), position + 1);
}
