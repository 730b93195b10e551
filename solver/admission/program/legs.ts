import { subtract } from "../../bosatsu/evaluate/int.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { expectInt } from "../../program/values.ts";
import { splitKeyParts } from "../rules/composite-key.ts";
import { type Leg, listRuleLegs } from "../rules/legs.ts";
import type { AdmissionProgram } from "./program.ts";

type Request = { readonly handler: string; readonly input: Value };

/** Returns the changes that an operation declares, in order. With JSON rules, no Bosatsu is evaluated. */
export function listLegs(
  { rules, specification, evaluation }: AdmissionProgram,
  { handler, input }: Request,
): readonly Leg[] {
  const operation = rules?.operations.get(handler);
  if (operation !== undefined) return listRuleLegs(operation, input);
  const effects = specification.operations.get(handler)?.declaredEffects ?? [];
  return effects.map(({ sign, key, amount }) => {
    const name = asKeyString(evaluation.call(key, input));
    const change = expectInt(evaluation.call(amount, input));
    return { key: name, delta: sign === "increase" ? change : subtract(0, change) };
  });
}

/** Returns the key of each leg, without evaluating the amounts of a Bosatsu specification. */
export function listLegKeys(program: AdmissionProgram, request: Request): readonly string[] {
  const { rules, specification, evaluation } = program;
  if (rules?.operations.has(request.handler) === true)
    return listLegs(program, request).map(({ key }) => key);
  const effects = specification.operations.get(request.handler)?.declaredEffects ?? [];
  return effects.map(({ key }) => asKeyString(evaluation.call(key, request.input)));
}

/** Returns the parts of a key if the rules have composite keys, and otherwise the key itself. */
export function listKeyParts({ rules }: AdmissionProgram, key: string): readonly string[] {
  return (rules !== undefined && rules.keyLength > 1 ? splitKeyParts(key) : undefined) ?? [key];
}

function asKeyString(key: Value): string {
  if (typeof key !== "string") throw new TypeError(`a key is ${typeof key}`);
  return key;
}
