import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import { propertiesChangedBy, readersOf } from "./components.ts";
import { demandOf } from "./contest.ts";
import type { Decision } from "./decide.ts";
import {
  heldOn,
  hold,
  limitedSide,
  noReservations,
  type Reservations,
  roomOf,
  roomUnder,
} from "./escrow.ts";
import { type Operation, otherSide, type Question, type Side, sideOf, sizeOf } from "./question.ts";

/** Numbers from `low` to `high`; `undefined` where nothing limits that end. */
export type Range = { readonly low: Int | undefined; readonly high: Int | undefined };

/**
 * Returns, for each key, the initial balances for which all decidable operations, even those left out,
 * keep its bounds in every order. A floor must allow all debits, and a cap all credits.
 */
export function independentRanges(question: Question, decision: Decision): readonly Range[] {
  const asked = demandOf(question, decision);
  const room = roomOf(question.keys);
  return question.keys.map(({ initial }, key) => {
    const end = (side: Side): Int | undefined => {
      const left = room[side][key];
      return left === undefined ? undefined : subtract(left, heldOn(asked, side, key));
    };
    const below = end("debits");
    const above = end("credits");
    return {
      low: below === undefined ? undefined : subtract(initial, below),
      high: above === undefined ? undefined : add(initial, above),
    };
  });
}

/** What is held fixed while an operation's amount varies. */
type Given = "the batch" | "the other admitted";

type AdmittedRange = Range & { readonly given: Given };

/** Returns the range of amounts for which an operation is admitted, if a range can express that. */
export type RangeOf = (at: number) => AdmittedRange | undefined;

/**
 * Returns the sizes with which bounds admit an operation, for one that no property judges and whose changes
 * are all of one size. A negative size stands for the same changes the other way round.
 *
 * Without searched components and in arrival order, only earlier operations hold what it needs, so
 * the range says what deciding the whole batch again would. Else it says whether the operation could
 * join the others that were admitted.
 */
export function admittedRanges(question: Question, decision: Decision): RangeOf {
  const { mode, components, componentOf, admitted } = decision;
  const alone = mode === "greedy" && components.every(({ searched }) => searched === undefined);
  const given = alone ? "the batch" : "the other admitted";
  const held = alone ? noReservations(question.keys.length) : decision.held;
  const roomFor = roomBeside(question, held);
  const ranges = question.operations.map((operation, at): AdmittedRange | undefined => {
    const hasRange = !componentOf.has(at) && isUniform(operation);
    // An admitted operation does not stand in its own way.
    const range = hasRange ? roomFor(operation, !alone && admitted[at] === true) : undefined;
    if (alone && admitted[at] === true) hold(held, operation);
    return range && { low: range.low, high: range.high, given };
  });
  return (at) => ranges[at];
}

/** Returns a function for the amounts that fit beside `held`; `isHeld` means that `held` includes the operation. */
function roomBeside(
  { keys }: Question,
  held: Reservations,
): (operation: Operation, isHeld: boolean) => Range {
  const room = roomOf(keys);
  return ({ effects }, isHeld) => {
    let back: Int | undefined;
    let high: Int | undefined;
    for (const { key, delta } of effects) {
      const side = sideOf(delta);
      const other = otherSide(side);
      const left = room[other][key];
      if (left !== undefined) back = lesser(back, subtract(left, heldOn(held, other, key)));
      const right = room[side][key];
      if (right === undefined) continue;
      const beside = subtract(right, heldOn(held, side, key));
      high = lesser(high, isHeld ? add(beside, sizeOf(delta)) : beside);
    }
    return { low: back === undefined ? undefined : subtract(0, back), high };
  };
}

function lesser(one: Int | undefined, other: Int): Int {
  return one !== undefined && one < other ? one : other;
}

function isUniform({ effects }: Operation): boolean {
  const [first] = effects;
  if (first === undefined) return false;
  const size = sizeOf(first.delta);
  return effects.every(({ delta }) => sizeOf(delta) === size);
}

/** Returns a test of whether an operation could be admitted alone in the state that the write leaves. */
export function fitsAfterWrite(question: Question, decision: Decision): (at: number) => boolean {
  const { held } = decision;
  const final = question.keys.map(({ initial }, key) =>
    add(subtract(initial, heldOn(held, "debits", key)), heldOn(held, "credits", key)),
  );
  const readers = readersOf(question);
  return (at) => {
    const operation = question.operations[at];
    if (operation === undefined) throw new RangeError(`no operation ${at}`);
    const after = new Map(operation.effects.map(({ key, delta }) => [key, delta]));
    const balance = (key: number): Int => add(final[key] ?? 0, after.get(key) ?? 0);
    return (
      operation.effects.every(({ key, delta }) =>
        question.keys[key]?.limits.every(
          (limit) => limitedSide(limit) !== sideOf(delta) || roomUnder(balance(key), limit) >= 0,
        ),
      ) &&
      propertiesChangedBy(operation, readers).every((property) => {
        const declared = question.properties[property];
        return declared?.holds(declared.keys.map(balance)) === true;
      })
    );
  };
}
