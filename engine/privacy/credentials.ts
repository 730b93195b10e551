// Guesses whether an environment variable holds a credential. No rule recognizes all of them.

const credentialName = /auth|cookie|cred|key|pass|pin|private|pwd?|salt|secret|session|token/i;

/** Words that label a credential, and the prefixes of common API keys. */
const credentialLabel =
  /api.?key|bearer|credential|passw|private|secret|token|^(?:[prs]k|gh[a-z]|glpat|xox[a-z])[-_]/i;

/** Names, paths, dates and lists. A URL with a password or a query has further characters. */
const plainText = /^[\p{L}\p{M}\p{N} _.,:+/()'-]*$|^[\w.+-]+@[a-z-]+(?:\.[a-z]+)+$/u;

/** A word in one case or in camel case, with an optional number, or a number as long as a date. */
const ordinaryWord =
  /^(?:\p{Lu}{1,12}|\p{Ll}{0,15}(?:\p{Lu}\p{Ll}{2,15})*|[\p{Lo}\p{Lm}]+)\d{0,4}$|^\d{1,8}$/u;

/** A timestamp has this many characters outside ordinary words: `01T00` and `00Z`. */
const irregularCharactersMax = 8;

const envFilePattern = /\.env$|(?:^|\/)\.env\.(?!(?:example|sample|template)$)[^/]+$/;

/** A shorter value can occur in an output by chance. */
export const secretLengthMin = 8;

export function isEnvFile(name: string): boolean {
  return envFilePattern.test(name);
}

export function hasCredentialName(name: string): boolean {
  return credentialName.test(name);
}

/** Returns whether a variable is named like a credential, or its value is more than words and numbers. */
export function suggestsCredential(name: string, value: string): boolean {
  if (hasCredentialName(name) || credentialLabel.test(value) || !plainText.test(value)) return true;
  const irregular = value.split(/[^\p{L}\p{N}]+/u).filter((word) => !ordinaryWord.test(word));
  return irregular.join("").length > irregularCharactersMax;
}

export function isSecret({ value }: { readonly value?: string | undefined }): boolean {
  return value === undefined;
}

/** Returns whether a variable is a secret, and not merely a setting that is too long to be stored. */
export function isCredential(variable: {
  readonly value?: string | undefined;
  readonly inOutputs?: string | undefined;
}): boolean {
  return isSecret(variable) && variable.inOutputs === undefined;
}
