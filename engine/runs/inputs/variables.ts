import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { hasCredentialName } from "../../privacy/credentials.ts";
import { type Environment, UnavailableError } from "../requirements.ts";

export type Variable = NonNullable<Run["environment"]>[number];

/** The caller's variables. */
type Caller = Readonly<Record<string, string | undefined>>;

/** Returns the variables that a run declares. Throws `UnavailableError` if the caller lacks a secret one. */
export function getVariableValues({ environment = [] }: Run, caller: Caller): Environment {
  return Object.fromEntries(
    environment.map(({ name, inherit, value }) => {
      const used = inherit || value === undefined ? (caller[name] ?? value) : value;
      if (used === undefined)
        throw new UnavailableError(`the environment variable ${name} is not set`);
      return [name, used];
    }),
  );
}

/** Returns a variable with the caller's current value, if it inherits one. A secret stays a secret. */
export function withCallerValue(variable: Variable, caller: Caller): Variable {
  const { name, inherit, value, inOutputs } = variable;
  const current = caller[name];
  if (current === undefined || current === value) return variable;
  if (value !== undefined && !inherit) return variable;
  const create = value === undefined ? createSecretVariable : createInheritedVariable;
  return { ...create(name, current), ...(inOutputs && { inOutputs }) };
}

/**
 * Records a value from the caller's environment. The manifest is public, so the value is stored only if it is short,
 * plain, and not named like a credential.
 */
export function createInheritedVariable(name: string, value: string): Variable {
  const isPlain = /^[\w .,:+-]{0,12}$/.test(value) && !hasCredentialName(name);
  return isPlain ? { name, inherit: true, value } : createSecretVariable(name, value);
}

export function createSecretVariable(name: string, value: string): Variable {
  return { name, inherit: true, digest: { sha256: sha256(Buffer.from(value)) } };
}
