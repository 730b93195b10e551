import { heldOn, roomUnder } from "../admission/decide/escrow.ts";
import type { Operation, Question } from "../admission/decide/question.ts";
import type { Judged } from "../admission/judge.ts";
import { add, type Int, subtract } from "../bosatsu/evaluate/int.ts";

/**
 * Returns the positions of the deferred operations that the next batch could admit: those that fit on the
 * balances which this write leaves, alone or after the earlier ones of this set.
 */
export function worthRetrying({ question, decision }: Judged): ReadonlySet<number> {
  const retried = new Set<number>();
  if (!decision.admitted.includes(false)) return retried;
  const { held } = decision;
  const written = question.keys.map(({ initial }, key) =>
    add(subtract(initial, heldOn(held, "debits", key)), heldOn(held, "credits", key)),
  );
  const serial = [...written];
  for (const [at, operation] of question.operations.entries()) {
    if (decision.admitted[at] === true || decision.reasons[at] !== undefined) continue;
    if (fitsOn(question, serial, operation)) {
      for (const { key, delta } of operation.effects) serial[key] = add(serial[key] ?? 0, delta);
      retried.add(at);
    } else if (fitsOn(question, written, operation)) retried.add(at);
  }
  return retried;
}

function fitsOn(
  { keys, properties }: Question,
  balances: readonly Int[],
  { effects }: Operation,
): boolean {
  const after = (key: number): Int =>
    add(balances[key] ?? 0, effects.find((effect) => effect.key === key)?.delta ?? 0);
  return effects.every(
    ({ key }) =>
      keys[key]?.limits.every((limit) => roomUnder(after(key), limit) >= 0) &&
      properties.every((each) => !each.keys.includes(key) || each.holds(each.keys.map(after))),
  );
}
