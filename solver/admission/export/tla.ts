import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import { createInputError } from "../../program/input-error.ts";
import { fitsHeadroom, getHeadroom } from "../decide/escrow.ts";
import { getMagnitude, type ProblemOperation } from "../decide/question.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { getWitnessOrder } from "../replay/orders.ts";
import { assertExportable } from "./exportable.ts";

/**
 * Exports a decided batch as a TLA+ module. The module's comments state what a model checker should find: no order of
 * the admitted operations violates a bound, adding any other operation violates a bound in some order, and every
 * property holds in the order chosen for applying the operations. Predicates are exported as the sets of balances that
 * they allow.
 *
 * Throws if the batch is too large, has no verdict, or has numbers beyond 32 bits, which the TLC model checker does
 * not support.
 */
export function exportTlaModule(batchDecision: BatchDecision, name: string): string {
  assertExportable(batchDecision);
  assertFits32Bits(batchDecision);
  const { problem, decision } = batchDecision;
  const { keys, operations, properties } = problem;
  const formatOperationSet = (
    predicate: (index: number, operation: ProblemOperation) => boolean,
  ): string =>
    formatSet(
      operations.flatMap((operation, index) =>
        predicate(index, operation) ? [String(index + 1)] : [],
      ),
    );
  const deferredByBounds = formatOperationSet(
    (index, operation) =>
      !decision.admitted[index] && !fitsHeadroom(getHeadroom(keys), decision.reserved, operation),
  );
  const order = getWitnessOrder(decision).map((index) => index + 1);
  return `${[
    `---- MODULE ${name} ----`,
    "EXTENDS Integers, Sequences, FiniteSets",
    "",
    "\\* With Extra = {}: BoundsHold is an invariant of Spec, and PropertiesHold of SpecInOrder.",
    `\\* With Extra = {i} for any i of ${deferredByBounds}: BoundsHold is violated in Spec.`,
    "\\* An order ends when everything is done: let TLC not take that for a deadlock.",
    "CONSTANT Extra",
    "",
    ...keys.map(({ key }, index) => `\\* key ${index + 1}: ${escapeComment(key)}`),
    ...operations.map(({ id }, index) => `\\* operation ${index + 1}: ${escapeComment(id)}`),
    "",
    `Keys == 1..${keys.length}`,
    `Initial == ${formatSequence(keys.map(({ initial }) => String(initial)))}`,
    `Effect == <<${operations.length === 0 ? "" : "\n"}${operations
      .map(({ effects }) => {
        const net = new Map(effects.map(({ key, delta }) => [key, delta]));
        return `  ${formatSequence(keys.map((_, key) => String(net.get(key) ?? 0)))}`;
      })
      .join(",\n")}>>`,
    `Admitted == ${formatOperationSet((index) => decision.admitted[index] === true)}`,
    `Order == ${formatSequence(order.map(String))}`,
    "",
    "VARIABLES balance, done",
    "",
    "Start == balance = Initial",
    "Change(i) == balance' = [k \\in Keys |-> balance[k] + Effect[i][k]]",
    "",
    "\\* Every order.",
    "Init == Start /\\ done = {}",
    "Next == \\E i \\in (Admitted \\union Extra) \\ done : Change(i) /\\ done' = done \\union {i}",
    "Spec == Init /\\ [][Next]_<<balance, done>>",
    "",
    "\\* The order of the write; done counts.",
    "InitInOrder == Start /\\ done = 0",
    "NextInOrder == done < Len(Order) /\\ Change(Order[done + 1]) /\\ done' = done + 1",
    "SpecInOrder == InitInOrder /\\ [][NextInOrder]_<<balance, done>>",
    "",
    `BoundsHold ==${formatConjunction(
      keys.flatMap(({ limits }, key) =>
        limits.map(
          ({ kind, limit }) => `balance[${key + 1}] ${kind === "at_least" ? ">=" : "<="} ${limit}`,
        ),
      ),
    )}`,
    `PropertiesHold ==${formatConjunction(
      properties.map((property) => {
        const tuple = formatSequence(property.keys.map((key) => `balance[${key + 1}]`));
        const holds = `${tuple} \\in ${formatSet(getAllowedTuples(batchDecision, property.keys, property.holds))}`;
        return property.scope === "step" ? holds : `(done = Len(Order) => ${holds})`;
      }),
    )}`,
    "====",
  ].join("\n")}\n`;
}

/** Returns the tuples of balances that occur while the admitted operations are applied and that satisfy the predicate. */
function getAllowedTuples(
  { problem, decision }: BatchDecision,
  keys: readonly number[],
  holds: (balances: readonly Int[]) => boolean,
): readonly string[] {
  const balances = problem.keys.map(({ initial }) => initial);
  const allowedTuples = new Set<string>();
  const recordState = (): void => {
    const tuple = keys.map((key) => balances[key] ?? 0);
    if (holds(tuple)) allowedTuples.add(formatSequence(tuple.map(String)));
  };
  recordState();
  for (const index of getWitnessOrder(decision)) {
    for (const { key, delta } of problem.operations[index]?.effects ?? []) {
      balances[key] = add(balances[key] ?? 0, delta);
    }
    recordState();
  }
  return [...allowedTuples];
}

function assertFits32Bits({ problem }: BatchDecision): void {
  const max = 2 ** 31 - 1;
  for (const [keyIndex, { key, initial, limits }] of problem.keys.entries()) {
    const magnitudes = problem.operations.flatMap(({ effects }) =>
      effects.filter((effect) => effect.key === keyIndex).map(({ delta }) => getMagnitude(delta)),
    );
    const maxMagnitude = magnitudes.reduce(add, getMagnitude(initial));
    const isLarge = maxMagnitude > max || limits.some(({ limit }) => limit > max || limit < -max);
    if (isLarge) throw createInputError(`The numbers on ${key} exceed TLC's 32-bit integers.`);
  }
}

function formatSequence(items: readonly string[]): string {
  return `<<${items.join(", ")}>>`;
}

function formatSet(items: readonly string[]): string {
  return `{${items.join(", ")}}`;
}

function formatConjunction(parts: readonly string[]): string {
  return parts.length === 0 ? " TRUE" : parts.map((part) => `\n  /\\ ${part}`).join("");
}

/** Escapes text for a TLA+ comment: one line of ASCII without comment delimiters. */
function escapeComment(text: string): string {
  const ascii = JSON.stringify(text).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return ascii.replaceAll("(*", "( *").replaceAll("*)", "* )");
}
